import type { ClusterState } from "@/protocol/console-state";
import type { Evidence } from "@/server/clusters/evidence";

/** The chosen node's history, newest first. In a partition each side knows only its own failures, so the others' are added. */
export function fencingHistory({ chosen, nodes }: Evidence): ClusterState["fencing"]["history"] {
  const own = chosen?.pacemaker.fencing ?? [];
  const failures = nodes
    .filter(
      ({ definition }) =>
        definition.name !== chosen?.node && !chosen?.membership?.members.includes(definition.nodeId),
    )
    .flatMap(({ view }) => view?.pacemaker?.fencing.filter(({ status }) => status === "failed") ?? []);
  const keyOf = ({ target, status, at }: (typeof own)[number]) => `${target} ${status} ${at}`;
  const missing = new Map(failures.map((failure) => [keyOf(failure), failure]));
  if (missing.size === 0) return own;
  for (const known of own) missing.delete(keyOf(known));
  const timeOf = ({ at }: (typeof own)[number]) => at ?? Number.MAX_SAFE_INTEGER;
  return [...own, ...missing.values()].sort((a, b) => timeOf(b) - timeOf(a));
}
