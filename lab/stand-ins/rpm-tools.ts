import { readdir } from "node:fs/promises";
import { join } from "node:path";
import type { DebianCache } from "@/lab/debian-root";
import { type Say, stage } from "@/lab/stage";
import { buildStep, copyTree, installIn, writeIn } from "@/lab/stand-ins/root";

const tools = ["rpm", "dnf", "zypper", "createrepo-c", "firewalld"];
/** A stand-in has these only if it repacks them. */
export const services = [
  ...["postgresql-15", "postgresql-client-15", "postgresql-common", "postgresql-client-common"],
  ...["mariadb-server", "mariadb-server-core", "mariadb-client", "mariadb-client-core", "mariadb-backup"],
  ...["mariadb-common", "mysql-common", "apache2", "apache2-bin", "apache2-data", "apache2-utils", "wget"],
  ...["redis-server", "redis-tools", "chrony", "openssh-client", "openssh-server", "openssh-sftp-server"],
];
/** Repacked besides the cluster's packages. Installing them brings their libraries and users. */
const repacked = ["corosync-qnetd", "sbd", "haproxy", "psmisc", "rsync", ...services];
const dnfPlugins = ["dnfpluginscore", "dnf-plugins/config_manager.py", "dnf-plugins/needs_restarting.py"];

/** A Debian root with the cluster's packages and the tools of RPM systems. Both RPM stand-ins are made from it. */
export async function rpmToolsRoot(debian: DebianCache, say: Say): Promise<string> {
  const recipe = [debian.cluster, tools, repacked, dnfPlugins, 1];
  const made = await stage("rpm-tools", recipe, say, async (folder, scratch) => {
    const root = join(folder, "root");
    await copyTree(debian.cluster, root);
    const apt = await installIn(root, [...tools, ...repacked], scratch);
    // Debian does not install this package beside zypper.
    await apt.run(["download", "dnf-plugins-core"]);
    const [file = ""] = await readdir(apt.download);
    const unpacked = join(scratch, "plugins");
    await buildStep(["dpkg-deb", "--extract", join(apt.download, file), unpacked]);
    const paths = dnfPlugins.map((plugin) => `usr/lib/python3/dist-packages/${plugin}`);
    await buildStep(["env", `--chdir=${unpacked}`, "cp", "--archive", "--parents", ...paths, root]);
    // Debian's rpm keeps its database in the user's home.
    await writeIn(root, "/etc/rpm/macros", "%_dbpath /var/lib/rpm\n");
  });
  return join(made, "root");
}
