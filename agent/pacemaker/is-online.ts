import type { ClusterView } from "@/protocol/cluster-view";

type Resource = NonNullable<ClusterView["pacemaker"]>["resources"][number];

/** Pacemaker lists a resource whose start or promotion failed as active in that role, until it has stopped it. */
export function isOnline({ active, role, failed, failureIgnored, managed, blocked }: Resource): boolean {
  const isLeftAlone = failureIgnored === true || (!managed && !blocked);
  return (
    active && (!failed || isLeftAlone) && (role === "started" || role === "promoted" || role === "unpromoted")
  );
}
