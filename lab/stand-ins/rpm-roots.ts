import { mkdir, rename } from "node:fs/promises";
import { join } from "node:path";
import { cachePartsIn, type DebianCache } from "@/lab/debian-root";
import { type Say, stage } from "@/lab/stage";
import { pacemakerOfEl } from "@/lab/stand-ins/pacemaker-build";
import type { Repack } from "@/lab/stand-ins/repack";
import { rpmbuild, writeRpmSource } from "@/lab/stand-ins/repack-rpm";
import { copyTree, purgeIn, removeIn, runIn, writeIn, writeOsRelease } from "@/lab/stand-ins/root";
import { storageToolsRoot, withStorage } from "@/lab/stand-ins/rpm-storage";
import { type RpmSystem, repositoryFile, rpmSystems } from "@/lab/stand-ins/rpm-systems";
import { rpmToolsRoot, services } from "@/lab/stand-ins/rpm-tools";

const PACKAGES = "/opt/packages";
/** Both systems lack these. */
const dropped = ["nginx-light", "libnginx-mod-http-echo"];
const leftByServices = [
  ...["/etc/apache2", "/etc/chrony", "/etc/mysql", "/etc/postgresql", "/etc/postgresql-common"],
  ...["/var/lib/mysql", "/var/lib/postgresql", "/var/log/postgresql", "/run/mysqld", "/run/postgresql"],
];

const namesOf = (repacks: Repack[]) => repacks.map(({ name }) => name);

/** The two roots and the repositories of a stand-in with rpm. */
export async function rpmRoots(
  name: keyof typeof rpmSystems,
  debian: DebianCache,
  say: Say,
  hasOwnKernel: boolean,
): Promise<DebianCache> {
  const system = hasOwnKernel ? withStorage(rpmSystems[name]) : rpmSystems[name];
  const rpmTools = await rpmToolsRoot(debian, say);
  const tools = hasOwnKernel ? await storageToolsRoot(rpmTools, say) : rpmTools;
  // Compiling takes minutes, and `npm test` uses the other stand-in.
  const pacemaker = name === "el" ? await pacemakerOfEl(debian, say) : "";
  const recipe = [tools, pacemaker, system, dropped, leftByServices, 1];
  const made = await stage(hasOwnKernel ? `${name}-uml` : name, recipe, say, async (folder) => {
    const { base, cluster, packages } = cachePartsIn(folder);
    await copyTree(tools, base);
    const repacks = [...system.system, ...system.base, ...system.cluster];
    for (const repack of repacks) await writeRpmSource(base, repack, system.tag, pacemaker);
    await buildRepository(base, "base", [...system.system, ...system.base]);
    await buildRepository(base, "cluster", system.cluster);
    const replaced = repacks.flatMap((repack) => (repack.files === "none" ? [] : repack.debian));
    await purgeIn(base, [...new Set([...replaced, ...services]), ...dropped, ...system.lacks]);
    await removeIn(base, leftByServices);
    await leaveDebian(base, system);
    await install(base, system, namesOf(system.system));
    await defineRepository(base, system, "base", true);
    await defineRepository(base, system, "cluster", false);

    await copyTree(base, cluster);
    await install(cluster, system, system.onNodes);
    await defineRepository(cluster, system, "cluster", true);
    await removeIn(cluster, [PACKAGES]);
    await rename(join(base, PACKAGES), packages);
  });
  return cachePartsIn(made);
}

type Repository = keyof RpmSystem["repositoryIds"];

async function buildRepository(root: string, repository: Repository, repacks: Repack[]): Promise<void> {
  await runIn(root, rpmbuild(namesOf(repacks), 1, `${PACKAGES}/${repository}`));
  await runIn(root, ["createrepo_c", "--no-database", `${PACKAGES}/${repository}`]);
}

function defineRepository(
  root: string,
  system: RpmSystem,
  repository: Repository,
  enabled: boolean,
): Promise<void> {
  const id = system.repositoryIds[repository];
  return writeIn(
    root,
    `${system.repositoryFolder}/${id}.repo`,
    repositoryFile(id, `${PACKAGES}/${repository}`, enabled),
  );
}

async function install(root: string, system: RpmSystem, names: string[]): Promise<void> {
  const repositoryOf = (name: string): Repository =>
    namesOf(system.cluster).includes(name) ? "cluster" : "base";
  await runIn(root, [
    "rpm",
    "--install",
    ...names.map((name) => `${PACKAGES}/${repositoryOf(name)}/${name}.rpm`),
  ]);
}

/** Removes apt and dpkg, and gives the root the other system's name, shell and folders. */
async function leaveDebian(root: string, system: RpmSystem): Promise<void> {
  await runIn(root, [
    ...["find", "/usr/bin", "/usr/sbin", "/etc/systemd/system", "/usr/lib/systemd/system"],
    ...["-regextype", "egrep", "-regex", ".*/(apt|dpkg|deb-systemd)(-[^/]*)?", "-delete"],
  ]);
  await removeIn(root, ["/etc/apt", "/etc/dpkg", "/etc/debian_version", "/var/lib/apt", "/var/lib/dpkg"]);
  await writeOsRelease(root, system.osRelease);
  await runIn(root, ["ln", "--symbolic", "--force", "bash", "/usr/bin/sh"]);
  await writeIn(root, "/etc/ld.so.conf.d/lib64.conf", "/usr/lib64\n");
  await mkdir(join(root, "etc/sysconfig"), { recursive: true });
}
