import { adapters } from "@/lab/layout";
import type { ClusterState } from "@/protocol/console-state";

/** The lab's networks that can carry the cluster's network `private`. */
export const cables = ["private", "spare"] as const;

export const cableOf = ({ interfaces }: ClusterState): (typeof cables)[number] =>
  Object.values(interfaces).some(({ adapter }) => adapter === adapters.spare) ? "spare" : "private";
