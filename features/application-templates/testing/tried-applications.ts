import { append, page, slow } from "@/features/application-templates/testing/application-scene";
import type { TriedApplication } from "@/features/application-templates/testing/tried-application";
import { dhcpServer } from "@/features/application-templates/testing/tried-dhcp";
import { installEngine } from "@/lab/plain-server/notes";

const psql = (address: string, query: string) => [
  "psql",
  "--host",
  address,
  "--username",
  "postgres",
  "--command",
  query,
];
const mariadb = (address: string, query: string) => [
  "mariadb",
  "--host",
  address,
  "--user",
  "shop",
  "--password=lab",
  "--execute",
  query,
];
const smbclient = (address: string, command: string) => [
  "smbclient",
  "--no-pass",
  `//${address}/orders`,
  "--command",
  command,
];
const ORDER = "create table orders (item text); insert into orders values ('teapot')";

const keyValueStore = (name: "redis" | "valkey"): TriedApplication => ({
  template: name,
  packages: [`${name}-server`],
  clients: [`${name}-tools`],
  data: `/var/lib/${name}`,
  prepare: (host) =>
    append(
      host,
      `/etc/${name}/${name}.conf`,
      "bind 0.0.0.0\nprotected-mode no\nappendonly yes\nappendfsync always\n",
    ),
  writes: (address) => [`${name}-cli`, "-h", address, "set", "order", "teapot"],
  asks: (address) => [{ run: [`${name}-cli`, "-h", address, "get", "order"], expect: /teapot/ }],
});

/** A web server in an image that is made on the node, because lab hosts reach no registry. */
const container = (engine: "podman" | "docker"): TriedApplication => ({
  template: engine,
  settings: {
    "Container image": "localhost/shop:1",
    // Lab hosts may not raise their limits.
    Options: `--network=host --stop-signal=KILL${engine === "podman" ? " --cgroups=disabled --ulimit=nofile=1024 --ulimit=nproc=1024" : ""}`,
    Port: "8080",
  },
  async prepare(host) {
    await installEngine(host, engine, ["busybox-static"]);
    await host.run(["tar", "--create", "--file=/root/shop.tar", "/bin/busybox", "/var/www/html/index.html"]);
    await host.run([
      "tar",
      "--append",
      "--file=/root/shop.tar",
      "--transform=s/busybox/true/",
      "/bin/busybox",
    ]);
    const command = JSON.stringify("/bin/busybox httpd -f -p 8080 -h /var/www/html".split(" "));
    await host.run([engine, "import", `--change=CMD ${command}`, "/root/shop.tar", "localhost/shop:1"], slow);
  },
  asks: (address) => [page(`${address}:8080`)],
});

/** A web server that an administrator's own script starts and stops. */
const shopScript = `#!/bin/sh
case "$1" in
  start) exec /usr/sbin/nginx ;;
  stop) exec /usr/sbin/nginx -s quit ;;
  status) test -e /run/nginx.pid && kill -0 "$(cat /run/nginx.pid)" ;;
esac
`;

/** Apache and a systemd service are tried in servers-with-a-past.hosts.test.ts and e2e/application.e2e.ts. */
export const triedApplications: readonly TriedApplication[] = [
  { template: "nginx", asks: (address) => [page(address)] },
  {
    template: "postgresql",
    packages: ["postgresql"],
    clients: ["postgresql-client"],
    data: "/var/lib/postgresql",
    async prepare(host) {
      const [version] = (await host.run(["ls", "/etc/postgresql"])).trim().split("\n");
      const folder = `/etc/postgresql/${version}/main`;
      await host.writeFile(`${folder}/conf.d/lab.conf`, "listen_addresses = '*'\n");
      await append(host, `${folder}/pg_hba.conf`, "host all all samenet trust\n");
    },
    writes: (address) => psql(address, ORDER),
    asks: (address) => [{ run: psql(address, "select * from orders"), expect: /teapot/ }],
  },
  {
    template: "mariadb",
    packages: ["mariadb-server"],
    clients: ["mariadb-client"],
    data: "/var/lib/mysql",
    async prepare(host) {
      await host.writeFile("/etc/mysql/mariadb.conf.d/99-lab.cnf", "[mysqld]\nbind-address = 0.0.0.0\n");
      await host.run(["systemctl", "start", "mariadb"], { timeoutMs: 60_000 });
      await host.run(["mariadb", "--execute", "grant all on *.* to shop@'%' identified by 'lab'"]);
    },
    writes: (address) => mariadb(address, `create database shop; use shop; ${ORDER}`),
    asks: (address) => [{ run: mariadb(address, "select * from shop.orders"), expect: /teapot/ }],
  },
  keyValueStore("redis"),
  { ...keyValueStore("valkey"), packages: ["valkey-server", "e2fsprogs"], lab: { suite: "trixie" } },
  container("podman"),
  container("docker"),
  {
    template: "tomcat",
    packages: ["tomcat10"],
    asks: (address) => [page(`${address}:8080`, /It works/)],
  },
  {
    template: "program",
    packages: ["busybox-static"],
    settings: { Program: "/bin/busybox", Options: "httpd -f -h /var/www/html", Port: "80" },
    asks: (address) => [page(address)],
  },
  {
    template: "samba",
    packages: ["samba"],
    clients: ["smbclient"],
    data: "/srv/samba",
    async prepare(host) {
      await host.run(["mkdir", "--mode=777", "/srv/samba"]);
      await append(
        host,
        "/etc/samba/smb.conf",
        "\n[orders]\npath = /srv/samba\nguest ok = yes\nwritable = yes\n",
      );
    },
    writes: (address) => smbclient(address, "put /etc/hostname order"),
    asks: (address) => [{ run: smbclient(address, "get order -"), expect: /charlie/ }],
  },
  {
    template: "mail",
    packages: ["postfix", "dovecot-imapd"],
    data: "/var/mail",
    async prepare(host) {
      // Both nodes are the same mail server to others.
      await host.run(["postconf", "-e", "myhostname=mail.example.net", "mydestination=localhost"]);
      await host.run(["postconf", "-e", "mail_spool_directory=/var/mail/"]);
      await host.writeFile("/etc/dovecot/local.conf", "mail_location = maildir:/var/mail/%u\n");
    },
    asks: (address) => [
      { run: ["curl", "--verbose", "--request", "NOOP", `smtp://${address}/`], expect: /220 .*ESMTP/ },
      { run: ["curl", "--verbose", "--request", "NOOP", `imap://${address}/`], expect: /\* OK .*Dovecot/ },
    ],
  },
  {
    template: "dns",
    packages: ["bind9"],
    clients: ["bind9-dnsutils"],
    asks: (address) => [{ run: ["dig", `@${address}`, "localhost", "+short"], expect: /127\.0\.0\.1/ }],
  },
  dhcpServer,
  {
    template: "script",
    settings: {
      Port: "80",
      "Start command": "/usr/local/bin/shop start",
      "Stop command": "/usr/local/bin/shop stop",
      "Status command": "/usr/local/bin/shop status",
    },
    prepare: (host) => host.writeFile("/usr/local/bin/shop", shopScript, 0o755),
    asks: (address) => [page(address)],
  },
  {
    template: "address",
    settings: { Port: "80" },
    prepare: (host) => host.run(["systemctl", "enable", "--now", "nginx"]),
    asks: (address) => [page(address)],
  },
];

export function triedApplication(template: TriedApplication["template"]): TriedApplication {
  const found = triedApplications.find((each) => each.template === template);
  if (!found) throw new Error(`${template} is not tried on hosts`);
  return found;
}
