import { MINUTE_MS } from "@/common/time-units";
import { programsOf, type Runnable, serviceOf } from "@/features/confinement/model/services";
import type { Denial } from "@/features/confinement/protocol";
import { withoutInstance } from "@/protocol/clone-instance";
import type { ClusterState } from "@/protocol/console-state";
import type { HostReport } from "@/protocol/host-report";

/** A check finds a failure some time after its cause. */
const BEFORE_FAILURE_MS = 2 * MINUTE_MS;
/** A denial that no failure followed is shown for this time. */
const RECENT_MS = 10 * MINUTE_MS;
/** The kernel cuts the name of a program. */
const PROGRAM_LENGTH = 15;

interface Cluster {
  resources: Record<
    string,
    Runnable & Pick<ClusterState["resources"][string], "name" | "group" | "nodes" | "since">
  >;
  failures: readonly Pick<ClusterState["failures"][number], "resource" | "node" | "at">[];
}

export interface ResourceDenial {
  resource: string;
  node: string;
  denial: Denial;
  hasFailed: boolean;
}

function isDenied(resource: Runnable, { program, subject }: Denial): boolean {
  const programs = programsOf(resource);
  const service = serviceOf(programs);
  const profile = subject.split("//")[0]?.split("/").at(-1) ?? "";
  if (service) return service.domain === subject || service.names.test(profile);
  return programs.some(
    (name) => name.slice(0, PROGRAM_LENGTH) === program || name === profile || subject.startsWith(`${name}_`),
  );
}

/**
 * The denials that concern resources now, newest first. The log names a program and no resource. So of the resources with that
 * program, a denial belongs to those whose group failed on that node, or else to those that run there.
 */
export function resourceDenials(
  { resources, failures }: Cluster,
  hosts: Record<string, Pick<HostReport, "at" | "denials"> | null>,
): ResourceDenial[] {
  const groupOf = (name: string) => resources[withoutInstance(name)]?.group ?? withoutInstance(name);
  const found = Object.entries(hosts).flatMap(([node, host]) =>
    (host?.denials ?? []).flatMap((denial) => {
      const failedGroups = failures
        .filter(
          (failure) =>
            failure.node === node && failure.at !== null && denial.at >= failure.at - BEFORE_FAILURE_MS,
        )
        .map(({ resource }) => groupOf(resource));
      const isRecent = (host?.at ?? 0) - denial.at < RECENT_MS;
      if (failedGroups.length === 0 && !isRecent) return [];
      const denied = Object.values(resources).filter((resource) => isDenied(resource, denial));
      const failed = denied.filter(({ name }) => failedGroups.includes(groupOf(name)));
      const running = denied.filter(
        ({ nodes, since }) => isRecent && nodes.includes(node) && denial.at >= (since ?? 0),
      );
      const hasFailed = failed.length > 0;
      return (hasFailed ? failed : running).map(({ name }) => ({ resource: name, node, denial, hasFailed }));
    }),
  );
  return found.sort((one, other) => other.denial.at - one.denial.at);
}
