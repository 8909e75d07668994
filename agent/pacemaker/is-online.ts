import type { ClusterView } from "@/protocol/cluster-view";

type Resource = NonNullable<ClusterView["pacemaker"]>["resources"][number];

/** Pacemaker lists a resource whose start or promotion failed as active in that role, until it has stopped it. */
export const isOnline = ({ active, role, failed, failureIgnored }: Resource): boolean =>
  active &&
  (!failed || failureIgnored) &&
  (role === "started" || role === "promoted" || role === "unpromoted");
