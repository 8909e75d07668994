import { oldEngineOf, releaseOf } from "@/protocol/engine-versions";
import type { HostReport } from "@/protocol/host-report";

export type Support =
  | { level: "tested" | "stand-in" | "unlisted" }
  | { level: "expected"; needs?: "node" | "python" }
  | { level: "refused"; reason: "python" }
  | { level: "refused"; reason: "engine"; engine: string };

interface SupportRow {
  name: string;
  /** `ID` of os-release(5), in lower case. */
  ids: readonly [string, ...string[]];
  /** `VERSION_ID`; its minor releases count too. */
  version: string;
  support: Support;
}

const el = ["rhel", "centos", "rocky", "almalinux", "ol"] as const;
const sles = ["sles", "sles_sap", "opensuse-leap"] as const;
const tooOld = (engine: string): Support => ({ level: "refused", reason: "engine", engine });

/** docs/reference/systems.md is generated from this table. "tested" and "stand-in" need a run in the lab. */
export const supportTable: readonly SupportRow[] = [
  { name: "Debian 13", ids: ["debian"], version: "13", support: { level: "tested" } },
  { name: "Debian 12", ids: ["debian"], version: "12", support: { level: "tested" } },
  { name: "Debian 11", ids: ["debian"], version: "11", support: tooOld("Pacemaker 2.0") },
  { name: "Ubuntu 24.04", ids: ["ubuntu"], version: "24.04", support: { level: "stand-in" } },
  {
    name: "Ubuntu 22.04",
    ids: ["ubuntu"],
    version: "22.04",
    support: { level: "expected", needs: "node" },
  },
  { name: "EL 10", ids: el, version: "10", support: { level: "expected" } },
  { name: "EL 9", ids: el, version: "9", support: { level: "stand-in" } },
  { name: "EL 8", ids: el, version: "8", support: { level: "expected", needs: "python" } },
  { name: "EL 7", ids: el, version: "7", support: tooOld("Corosync 2") },
  { name: "SLES 16", ids: sles, version: "16", support: { level: "stand-in" } },
  { name: "SLES 15", ids: sles, version: "15", support: tooOld("Corosync 2") },
  { name: "openEuler 24.03", ids: ["openeuler"], version: "24.03", support: { level: "expected" } },
  {
    name: "openEuler 22.03, from SP1",
    ids: ["openeuler"],
    version: "22.03",
    support: { level: "expected", needs: "node" },
  },
  { name: "openEuler 20.03", ids: ["openeuler"], version: "20.03", support: tooOld("Pacemaker 2.0") },
];

/** The installed engine overrides the table in both directions, because it may come from another repository. */
export function supportOf({ os, packages, python }: Pick<HostReport, "os" | "packages" | "python">): Support {
  const engine = oldEngineOf(packages);
  if (engine) return tooOld(engine);
  // Rebuilds of RHEL share its version numbers. Other derivatives have their own.
  const id = os.like?.includes("rhel") ? "rhel" : os.id.toLowerCase();
  const listed = supportTable.find(
    ({ ids, version }) => ids.includes(id) && `${os.version}.`.startsWith(`${version}.`),
  )?.support;
  if (listed?.level === "expected" && listed.needs === "python" && !python)
    return { level: "refused", reason: "python" };
  const hasNewEngine = releaseOf(packages.corosync) && releaseOf(packages.pacemaker);
  return !listed || ("engine" in listed && hasNewEngine) ? { level: "unlisted" } : listed;
}
