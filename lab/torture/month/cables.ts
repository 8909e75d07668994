import { adapters, type NetworkName } from "@/lab/layout";
import type { ClusterState } from "@/protocol/console-state";

/** The lab's networks that can carry the replication. */
export const cables = ["private", "spare"] as const;

export const cableOf = ({ interfaces }: ClusterState): (typeof cables)[number] =>
  Object.values(interfaces).some(({ adapter }) => adapter === adapters.spare) ? "spare" : "private";

/** Adoption gives the networks other names. */
export const networkOn = ({ interfaces }: ClusterState, cable: NetworkName): string =>
  Object.values(interfaces).find(({ adapter }) => adapter === adapters[cable])?.network ?? cable;

export const replicationNetworkOf = (cluster: ClusterState): string => networkOn(cluster, cableOf(cluster));
