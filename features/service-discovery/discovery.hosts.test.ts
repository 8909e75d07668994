import { readFile } from "node:fs/promises";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { retry } from "@/common/poll";
import { type Discovery, discoveryProtocol, type FoundService } from "@/features/service-discovery/protocol";
import { installTasks, runTask } from "@/features/service-discovery/testing/task-program";
import { installOffered } from "@/lab/install-offered";
import type { Lab, LabHost } from "@/lab/lab";
import { openLab } from "@/lab/open-lab";
import { SLOW } from "@/lab/plain-server/ledger";
import { setUpNotes } from "@/lab/plain-server/notes";
import { setUpShop, shopPackages } from "@/lab/plain-server/shop";
import { setUpTickets } from "@/lab/plain-server/tickets";
import type { ServiceNeeds } from "@/protocol/service-needs";

const { tasks } = discoveryProtocol;
let lab: Lab;
let host: LabHost;
let found: Discovery;

const discover = async () =>
  tasks["services.discover"].result.parse(await runTask(host, "services.discover", {}));
const needsOf = async (resources: object[], moving: string[] = []) =>
  tasks["services.needs"].result.parse(
    await runTask(host, "services.needs", { resources, moving, checksData: true }),
  );
/** Of units that a cluster would run. */
async function risksOf(units: string[], moving: string[]): Promise<string[]> {
  const resources = units.map((unit, index) => ({
    name: `Unit${index}`,
    type: `systemd:${unit}`,
    parameters: {},
  }));
  const { risks } = await needsOf(resources, moving);
  return risks.map(
    ({ phrase: { code, params } }) => `${code} ${params.folder ?? params.name ?? params.reason}`,
  );
}

function service(start: string): FoundService {
  const match = found.services.find(({ id }) => id.startsWith(start));
  if (!match) throw new Error(`${start} is not among ${found.services.map(({ id }) => id)}`);
  return match;
}
const dataOf = (start: string) => service(start).data.map(({ path, content }) => `${path} ${content}`);
const pathsOf = ({ files }: ServiceNeeds) => files.map(({ path }) => path);
const packagesOf = ({ packages }: ServiceNeeds) => packages.map(({ name }) => name.replace(/-?\d[\d.]+/, ""));
const having = (...entries: unknown[]) => expect.arrayContaining(entries);

beforeAll(async () => {
  const alpha = [...shopPackages, "postgresql", "redis-server", "tomcat10", "postfix", "dovecot-imapd"];
  lab = await openLab({ servers: 1, packages: { alpha } });
  host = lab.host("alpha");
  await setUpShop(host);
  await setUpTickets(host);
  await setUpNotes(host, "docker");
  // Apache would take the shop's port at boot.
  await installOffered(host, ["apache2", "samba", "python3-six"]);
  await host.run(
    ["sh", "-c", await readFile(new URL("testing/grown-server.sh", import.meta.url), "utf8")],
    SLOW,
  );
  await installTasks(host);
  found = await discover();
}, 800_000);
afterAll(() => lab?.down());

test("an idle shop has its uploads, its database and its cron job, and nothing of a disabled site", () => {
  const php = service("php");
  expect(dataOf("php")).toEqual(["/var/www/shop/uploads files"]);
  expect(dataOf("nginx")).toEqual(dataOf("php"));
  expect(service("nginx").talksTo).toContain(php.id);
  expect(php.talksTo).toEqual(["mariadb.service"]);
  expect(php.jobs).toMatchObject([{ file: "/etc/cron.d/shop", user: "www-data" }]);
  expect(php.needs.files).toContainEqual({
    path: "/var/www/shop",
    role: "program",
    except: ["/var/www/shop/uploads"],
  });
  expect(packagesOf(php.needs)).toEqual(having("php-fpm", "php-mysql", "php-cli", "cron"));
});

test("an unknown program has its closed SQLite file, its timer and the timer's package", () => {
  const { needs, jobs, gaps } = service("tickets");
  expect(dataOf("tickets")).toEqual(["/opt/tickets/data sqlite"]);
  const units = ["desk-report.service", "desk-report.timer", "tickets.service"].map(
    (name) => `/etc/systemd/system/${name}`,
  );
  expect(pathsOf(needs)).toEqual([...units, "/etc/tickets.env", "/opt/tickets"]);
  expect(needs.users).toEqual([{ name: "tickets", uid: 870, gid: 870 }]);
  expect(packagesOf(needs)).toContain("sqlite3");
  expect(jobs).toMatchObject([{ unit: "desk-report.timer" }]);
  expect(gaps).toEqual([]);
});

test.each([
  ["mariadb", "/etc/mysql", ["/mnt/big/mysql mariadb", "/var/log/mysql mariadb"]],
  [
    "postgresql@",
    expect.stringMatching(/^\/etc\/postgresql\/\d+\/main$/),
    ["/srv/tables postgresql", expect.stringMatching(/main postgresql$/)],
  ],
  ["redis", "/etc/redis", ["/var/lib/redis redis"]],
  ["apache2", "/etc/apache2", ["/srv/intranet/files files"]],
  ["tomcat", "/etc/tomcat10", having("/var/lib/tomcat10/webapps files")],
  ["smbd", "/etc/samba", ["/var/lib/samba files"]],
])("%s has its configuration and its data", (name, configuration, data) => {
  expect(pathsOf(service(name).needs)).toContainEqual(configuration);
  expect(dataOf(name)).toEqual(data);
  expect(service(name).gaps).toEqual([]);
});

test.each([
  ["postfix", ["/var/lib/postfix files", "/var/spool/postfix files"]],
  ["dovecot", ["/var/lib/dovecot files", "/var/mail files"]],
])("%s keeps a process of root, so root's folders are its data too", (name, data) => {
  expect(dataOf(name)).toEqual(data);
  expect(pathsOf(service(name).needs).filter((path) => path.startsWith("/var"))).toEqual([]);
});

test("a dump in root's crontab belongs to its database", () => {
  expect(service("mariadb").jobs).toMatchObject([{ user: "root", schedule: "30 2 * * *" }]);
  expect(pathsOf(service("mariadb").needs)).toEqual(["/etc/mysql", "/usr/local/bin/dump", "/var/lib/mysql"]);
});

test("links, drop-ins, imports and settings are followed, but not into the server's own files", () => {
  const { needs, talksTo, gaps } = service("wiki");
  expect(dataOf("wiki")).toEqual(["/mnt/big/wiki files files", "/var/lib/pages files"]);
  expect(pathsOf(needs)).toEqual([
    "/etc/ssl/private/wiki.key",
    "/etc/systemd/system/wiki.service",
    "/etc/systemd/system/wiki.service.d/cache.conf",
    "/etc/wiki",
    "/srv/wiki",
  ]);
  expect(needs.emptyFolders).toEqual(["/srv/wiki/logs"]);
  expect(needs.groups).toContainEqual({ name: "www-data", gid: 33, members: ["wiki"] });
  expect(packagesOf(needs)).toContain("python3-six");
  expect(talksTo).toEqual([service("postgresql@").id, "redis-server.service"]);
  expect(gaps).toEqual([{ kind: "periodic-script", about: "/etc/cron.daily/wiki" }]);
});

test("a folder that belongs to its service is data as a whole, but the home around it is not", () => {
  expect(dataOf("blog")).toEqual(["/home/blog/app files"]);
});

test("a dynamic user has its state folder, and needs no account", () => {
  expect(dataOf("dynamic")).toEqual(["/var/lib/private/counter files"]);
  expect(service("dynamic").needs.users).toEqual([]);
});

test("a service that waits for its first client is listed with its socket", () => {
  expect(service("waiting")).toMatchObject({
    startedBy: ["waiting.socket"],
    needs: { ports: [{ address: "127.0.0.1", port: 7070 }] },
  });
});

test("what cannot be found out is said", () => {
  expect(dataOf("legacy")).toEqual(["/opt/legacy/store sqlite", "/opt/legacy/uploads files"]);
  expect(service("legacy").gaps).toEqual([{ kind: "runs-as-root", about: null }]);
  expect(service("careless")).toMatchObject({
    data: [],
    gaps: [{ kind: "data-in-shared-folder", about: "/var/lib/careless.db" }],
  });
  expect(service("huge").gaps).toEqual([{ kind: "folder-not-searched", about: "/opt/huge" }]);
  expect(found.gaps).toEqual([{ kind: "outside-units", about: "7071" }]);
});

test("containers have their volumes, their project, and what they wrote elsewhere", () => {
  expect(dataOf("docker:notes")).toEqual(["/var/lib/docker/volumes/notes-data/_data files"]);
  expect(service("docker:notes")).toMatchObject({ gaps: [], needs: { ports: [{ port: 8082 }] } });
  expect(service("docker:stack-web")).toMatchObject({
    container: { composeProject: "stack" },
    data: [{ path: "/srv/stack/db", sharedWith: ["docker:stack-db"] }],
    talksTo: ["docker:stack-db"],
    gaps: [{ kind: "data-in-container", about: "/www" }],
  });
  expect(pathsOf(service("docker:stack-web").needs)).toContain("/srv/stack/compose.yml");
});

test("no secret of a file, an environment or a command line leaves the server", () => {
  expect(service("once").name).toBe("once.service");
  expect(JSON.stringify(found)).not.toContain("-secret-");
});

describe("risks to data", { timeout: 180_000 }, () => {
  const sh = (script: string) => host.run(["sh", "-ec", script], SLOW);

  test("a site that is added later does not move (L10)", async () => {
    const shop = [["nginx", service("php").id], ["/var/www/shop/uploads"]] as [string[], string[]];
    expect(await risksOf(...shop)).toEqual([]);
    await sh(`install -d -o www-data /var/www/blog
      echo 'server { listen 8099; root /var/www/blog; }' >/etc/nginx/conf.d/blog.conf`);
    expect(await risksOf(...shop)).toEqual(["data.left /var/www/blog"]);
    await sh("rm -r /etc/nginx/conf.d/blog.conf /var/www/blog");
  });

  test("MariaDB is asked for the settings in force and for its tables (L2)", async () => {
    const risks = () => risksOf(["mariadb"], ["/var/lib/mysql", "/var/log/mysql"]);
    await sh(
      `mariadb -e "set global innodb_flush_log_at_trx_commit = 0; create table shop.old (n int) engine MyISAM"`,
    );
    expect(await risks()).toEqual([
      "data.running innodb_flush_log_at_trx_commit",
      "data.running sync_binlog",
      "data.tables shop.old (MyISAM)",
    ]);
    await sh(
      `mariadb -e "set global innodb_flush_log_at_trx_commit = 1, sync_binlog = 1; drop table shop.old"`,
    );
    expect(await risks()).toEqual([]);
  });

  test("PostgreSQL is asked too, and a tablespace outside the disk does not move", async () => {
    const unit = [service("postgresql@").id];
    expect(await risksOf(unit, ["/var/lib/postgresql"])).toEqual(["data.left /srv/tables"]);
    await host.run(["su", "-", "postgres", "-c", "psql"], {
      input: `alter system set fsync = off; select pg_reload_conf(); create unlogged table carts (n int);
        create role fast; alter role fast set synchronous_commit = off;`,
    });
    expect(await risksOf(unit, ["/var/lib/postgresql", "/srv/tables"])).toEqual([
      "data.running fsync",
      "data.override synchronous_commit",
      "data.unlogged postgres.public.carts",
    ]);
  });

  test("Redis with its package's settings loses writes, and one that refuses the login is unknown (L3)", async () => {
    expect(await risksOf(["redis-server"], [])).toEqual([
      "data.left /var/lib/redis",
      "data.running appendonly",
      "data.running appendfsync",
    ]);
    const risks = () => risksOf(["redis-server"], ["/var/lib/redis"]);
    await sh(`printf 'requirepass a-secret-7\\nappendonly yes\\nappendfsync always\\n' >>/etc/redis/redis.conf
      systemctl restart redis-server`);
    expect(await risks()).toEqual([]);
    await sh("REDISCLI_AUTH=a-secret-7 redis-cli config set requirepass other");
    expect(await risks()).toEqual([expect.stringMatching(/^data.unchecked NOAUTH/)]);
  });

  test("the mail queue moves once it is mounted from the disk, with the mail that waited", async () => {
    const agent = "features/application-templates/agent/ocf/mail-queue";
    await host.writeFile("/root/mail-queue", await readFile(agent, "utf8"), 0o755);
    const queue = "OCF_RESKEY_directory=/var/mail/.postfix-queue /root/mail-queue";
    const resources = [
      { name: "Disk", type: "ocf:heartbeat:Filesystem", parameters: { directory: "/var/mail" } },
      ...["postfix", "dovecot"].map((name) => ({
        name,
        type: `systemd:${service(name).id}`,
        parameters: {},
      })),
    ];
    const left = async () =>
      (await needsOf(resources, ["/var/mail"])).risks.map(({ phrase }) => phrase.params.folder);
    await sh(`mount -t tmpfs disk /var/mail; postconf -e defer_transports=smtp default_transport=smtp; postfix reload
      echo teapot | sendmail someone@example.invalid`);
    expect(await left()).toEqual(["/var/spool/postfix"]);
    const units = service("postfix").id;
    await sh(`systemctl stop ${units}; ${queue} start; ${queue} monitor; systemctl start ${units}`);
    expect(await left()).toEqual([]);
    expect(await sh("mailq")).toContain("someone@");
    await sh(`systemctl stop ${units}; ${queue} stop; ${queue} stop`);
    expect(await sh(`${queue} monitor || echo $?; grep -rl teapot /var/spool/postfix /var/mail`)).toMatch(
      /^7\n\/var\/mail\/.postfix-queue\/\S+\n?$/,
    );
    // As a node with other ids has left it.
    await sh(`chown -R --from=postfix 4001 /var/mail/.postfix-queue; chown -R --from=:postdrop :4002 /var/mail/.postfix-queue
      ${queue} start; systemctl start ${units}`);
    expect(await sh("mailq")).toContain("someone@");
    expect(await sh("find /var/spool/postfix -uid 4001 -o -gid 4002")).toBe("");
  });
});

describe("under Pacemaker", () => {
  const resources = [
    { name: "Web", type: "ocf:heartbeat:nginx", parameters: { configfile: "/etc/nginx/nginx.conf" } },
    {
      name: "Db",
      type: "ocf:heartbeat:mysql",
      parameters: {
        binary: "/usr/bin/mariadbd-safe",
        config: "/etc/mysql/my.cnf",
        pid: "/run/mysqld/mysqld.pid",
        socket: "/run/mysqld/mysqld.sock",
        log: "/var/log/mysql/error.log",
      },
    },
    {
      name: "Old",
      type: "ocf:heartbeat:anything",
      parameters: { binfile: "/opt/legacy/run", cmdline_options: "9999" },
    },
    { name: "Desk", type: "systemd:tickets", parameters: {} },
  ];

  beforeAll(async () => {
    await host.run(["systemctl", "stop", "nginx", "mariadb", "legacy", "tickets", "huge", "tomcat10"], SLOW);
    await host.run(["systemctl", "start", "corosync", "pacemaker"], SLOW);
    const untilStatus = (pattern: RegExp) =>
      retry(async () => expect(await host.run(["crm_mon", "--one-shot"])).toMatch(pattern), {
        withinMs: 60_000,
        everyMs: 1000,
      });
    await untilStatus(/Online/);
    await host.run(["crm_attribute", "--name=stonith-enabled", "--update=false"]);
    for (const { name, type, parameters } of resources) {
      const agent = type.startsWith("ocf") ? 'class="ocf" provider="heartbeat"' : 'class="systemd"';
      const pairs = Object.entries(parameters).map(
        ([key, value]) => `<nvpair id="${name}-${key}" name="${key}" value="${value}"/>`,
      );
      const input = `<primitive id="${name}" ${agent} type="${type.split(":").at(-1)}"><instance_attributes id="${name}-a">${pairs.join("")}</instance_attributes></primitive>`;
      await host.run(["cibadmin", "--create", "--scope=resources", "--xml-pipe"], { input });
    }
    await untilStatus(/(Started.*){4}/s);
  }, 300_000);

  test("a group's needs leave out its disk, and name the resources that do not run", async () => {
    const { needs, unknown, risks } = await needsOf(
      [
        ...resources,
        { name: "Timer", type: "systemd:desk-report.timer", parameters: {} },
        { name: "Socket", type: "systemd:waiting.socket", parameters: {} },
        { name: "Stopped", type: "systemd:huge", parameters: {} },
      ],
      ["/var/www", "/opt/tickets/more", "/srv/x"],
    );
    expect(needs.files.find(({ path }) => path === "/opt/tickets")?.except).toEqual([
      "/opt/tickets/data",
      "/opt/tickets/more",
    ]);
    expect(unknown).toEqual(["Stopped"]);
    expect(risks.map(({ phrase }) => phrase.params.folder ?? phrase.params.name)).toEqual(
      having("/opt/tickets/data", "/mnt/big/mysql", "sync_binlog"),
    );
    expect(pathsOf(needs)).toEqual(having("/etc/nginx", "/etc/mysql", "/opt/legacy", "/opt/tickets"));
    expect(pathsOf(needs).filter((path) => /^\/(var\/www|run)/.test(path))).toEqual([]);
    expect(packagesOf(needs)).toEqual(having("nginx", "mariadb-server", "mariadb-server-core"));
    expect(needs.ports.map(({ port }) => port)).toEqual([80, 3306, 8081]);
  }, 90_000);

  test("a replicated database is found by its engine", async () => {
    const { needs } = await needsOf([
      { name: "Orders", type: "ocf:understudy:database", parameters: { engine: "mariadb" } },
    ]);
    expect(pathsOf(needs)).toContain("/etc/mysql");
  }, 90_000);

  test("the cluster's services are marked", async () => {
    const { services } = await discover();
    const ids = services.filter(({ isRunByCluster }) => isRunByCluster).map(({ id }) => id);
    expect(ids.sort()).toEqual(["resource:Db", "resource:Old", "resource:Web", "tickets.service"]);
  }, 90_000);
});
