import { Resolver } from "node:dns/promises";
import { installOffered } from "@/lab/install-offered";
import type { LabHost } from "@/lab/lab";
import { until } from "@/lab/stand/until";

const PACKAGES = [
  "bind9",
  "bind9-dnsutils",
  "krb5-user",
  "samba",
  "samba-ad-provision",
  "samba-dsdb-modules",
  "samba-vfs-modules",
  "winbind",
];
const SLOW = { timeoutMs: 180_000 };

/** The A and AAAA records that a client gets from this server. */
export async function resolveAt(server: string, hostname: string): Promise<string[]> {
  const resolver = new Resolver({ timeout: 2000, tries: 2 });
  resolver.setServers([server]);
  const none = (error: NodeJS.ErrnoException) =>
    error.code === "ENOTFOUND" || error.code === "ENODATA" ? [] : Promise.reject(error);
  return [
    ...(await resolver.resolve4(hostname).catch(none)),
    ...(await resolver.resolve6(hostname).catch(none)),
  ];
}

export async function installDnsServers(host: LabHost): Promise<void> {
  await host.writeFile("/usr/sbin/policy-rc.d", "#!/bin/sh\nexit 101\n", 0o755);
  await installOffered(host, PACKAGES);
}

/** The zone lab.test. Returns the key file, which may write every name but `locked`. */
export async function startBind(host: LabHost, address: string, records: string[]): Promise<string> {
  const key = await host.run(["tsig-keygen", "shop"]);
  const zone = ["$TTL 60", "@ SOA ns root 1 60 60 60 5", "@ NS ns", `ns A ${address}`, ...records, ""];
  await host.writeFile("/var/cache/bind/lab.test", zone.join("\n"));
  await host.writeFile(
    "/etc/bind/named.conf",
    `${key}
options { directory "/var/cache/bind"; listen-on { ${address}; }; listen-on-v6 { none; }; recursion no; dnssec-validation no; notify no; };
zone "lab.test" { type primary; file "lab.test"; update-policy { deny shop name locked.lab.test ANY; grant shop zonesub A AAAA; }; };
`,
  );
  await host.run(["systemctl", "start", "named"], SLOW);
  await until("BIND answers", 60, () => resolveAt(address, "ns.lab.test"));
  return key;
}

/** The domain corp.test, with its default of secure updates only. */
export async function startActiveDirectory(host: LabHost, address: string): Promise<void> {
  // A host's disk cannot hold Samba's extended attributes.
  const options = [
    `interfaces=${address}/25`,
    "bind interfaces only=yes",
    "server services=kdc dns",
    "vfs objects=dfs_samba4 acl_xattr xattr_tdb",
  ];
  await host.run(["rm", "/etc/samba/smb.conf"]);
  const provision = ["domain", "provision", "--realm=CORP.TEST", "--domain=CORP", `--host-ip=${address}`];
  await host.run(["samba-tool", ...provision, ...options.map((option) => `--option=${option}`)], SLOW);
  await host.run([
    "systemd-run",
    "--unit=directory",
    "samba",
    "--foreground",
    "--no-process-group",
    "--model=single",
  ]);
  await until("Samba answers", 60, () => resolveAt(address, "corp.test"));
}

/** Makes an ordinary account, and returns its keytab in Base64. */
export async function makeKeytab(host: LabHost, account: string): Promise<string> {
  await host.run(["samba-tool", "user", "create", account, "--random-password"], SLOW);
  await host.run(
    ["samba-tool", "domain", "exportkeytab", `/root/${account}`, `--principal=${account}`],
    SLOW,
  );
  return host.run(["base64", "--wrap=0", `/root/${account}`]);
}
