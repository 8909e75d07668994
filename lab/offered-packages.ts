import { existsSync } from "node:fs";
import { copyFile, mkdtemp, readdir, readFile, rename, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { privateApt } from "@/lab/private-apt";
import { command } from "@/lab/run-command";
import type { DebianSuite } from "@/lab/suite";

// Not imported from the product: the lab is prepared before npm has installed. offered-packages.test.ts compares them.
const installedByAgents = [
  "bind9-dnsutils",
  "btrfs-progs",
  "charon-systemd",
  "chrony",
  "drbd-utils",
  "e2fsprogs",
  "haproxy",
  "krb5-user",
  "lvm2",
  "mariadb-backup",
  "multipath-tools",
  "nftables",
  "open-iscsi",
  "openssh-client",
  "psmisc",
  "rsync",
  "sbd",
  "sg3-utils",
  "thin-provisioning-tools",
  "unison",
  "xfsprogs",
];
const askedForByWizards = [
  "apache2",
  "bind9",
  "docker.io",
  "dovecot-imapd",
  "isc-dhcp-server",
  "kmod",
  "libvirt-daemon-system",
  "mariadb-server",
  "nfs-common",
  "nfs-kernel-server",
  "nginx",
  "openssh-server",
  "podman",
  "postfix",
  "postgresql",
  "qemu-system-x86",
  "redis-server",
  "samba",
  "tomcat10",
  "wget",
];
const ofPlainServers = [
  "busybox-static",
  "cron",
  "crun",
  "docker-compose",
  "php-cli",
  "php-fpm",
  "php-mysql",
  "sqlite3",
];
const otherClusterTools = ["crmsh", "pcs"];
const onlyIn: Record<DebianSuite, string[]> = { bullseye: [], bookworm: [], trixie: ["valkey-server"] };

/** What hosts can install besides the cluster's own packages. Not part of the roots' recipe, so adding one keeps the roots. */
export const offeredPackages = (suite: DebianSuite): string[] => [
  ...installedByAgents,
  ...askedForByWizards,
  ...ofPlainServers,
  ...otherClusterTools,
  ...onlyIn[suite],
];

/** The names that a repository's index lacks. */
export async function missingIn(repository: string, names: readonly string[]): Promise<string[]> {
  const file = join(repository, "Packages");
  const index = existsSync(file) ? await readFile(file, "utf8") : "";
  const present = new Set(index.match(/(?<=^Package: ).*/gm));
  return names.filter((name) => !present.has(name));
}

/**
 * Adds missing packages and their dependencies to a repository, also while hosts use it.
 * @param base the root of a server without the cluster's packages: dependencies that it has are not fetched
 */
export async function fetchPackages(
  names: readonly string[],
  base: string,
  suite: DebianSuite,
  repository: string,
): Promise<void> {
  const missing = await missingIn(repository, names);
  if (missing.length === 0) return;
  const folder = await mkdtemp(join(tmpdir(), "lab-packages-"));
  try {
    const apt = await privateApt(folder, suite, "packages");
    const has = `--option=Dir::State::status=${join(base, "var/lib/dpkg/status")}`;
    const download = ["install", "--yes", "--reinstall", "--download-only", "--no-install-recommends"];
    await apt.run([has, ...download, "--", ...missing]);
    for (const file of await readdir(apt.archives)) {
      if (!file.endsWith(".deb") || existsSync(join(repository, file))) continue;
      // An interrupted copy must not look like a package.
      await copyFile(join(apt.archives, file), join(repository, ".copying"));
      await rename(join(repository, ".copying"), join(repository, file));
    }
    await indexPackages(repository);
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

/** Makes a folder of packages a flat repository of apt's. */
export async function indexPackages(packages: string): Promise<void> {
  const known = `--db=${join(packages, ".index")}`; // so that it reads only the new files
  const index = await command(["apt-ftparchive", known, "packages", packages], { timeoutMs: 180_000 });
  // Paths in the index are relative to the repository, wherever it is mounted in a host. Hosts may be reading it.
  const written = join(packages, ".Packages");
  await writeFile(written, index.replaceAll(`Filename: ${packages}/`, "Filename: ./"));
  await rename(written, join(packages, "Packages"));
}
