import { templateIds, templateOf } from "@/features/application-templates/templates/all";
import type { System } from "@/features/application-templates/templates/system";

/** The agent that mounts disks needs them, but its package does not bring them. */
export const mountPrograms = { "/usr/bin/fuser": "psmisc", "/usr/sbin/modprobe": "kmod" };

const nfsClients = { debian: "nfs-common", el: "nfs-utils", suse: "nfs-client" };
export const sharePrograms = ({ family }: System) => ({ "/sbin/mount.nfs": nfsClients[family] });

const templatesOf = (system: System) => templateIds.map((id) => templateOf(id, system));

/** All that an agent installs for applications. Understudy's own packages never come from a server's sources. */
export const installablePackages = (system: System): Set<string> =>
  new Set(
    templatesOf(system)
      .flatMap(({ started, running, programs }) => [started, running, programs])
      .concat(mountPrograms, sharePrograms(system))
      .flatMap((packages) => Object.values(packages ?? {}))
      .filter((name) => !name.startsWith("understudy")),
  );

/** The units of these packages that only the cluster may start. */
export const clusterUnitsOf = (packages: readonly string[], system: System): string[] => [
  ...new Set(
    templatesOf(system)
      .flatMap(({ started = {} }) => Object.entries(started))
      .flatMap(([unit, name]) => (packages.includes(name) ? unit : [])),
  ),
];
