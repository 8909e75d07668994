import type { LabHost } from "@/lab/lab";
import type { Stand } from "@/lab/stand/stand";
import type { ClusterState } from "@/protocol/console-state";

export type Request = Parameters<Stand["client"]["operate"]>[0];

export interface Place {
  stand: Stand;
  clusterId: string;
  /** Of the application. */
  address: string;
}

/** One kind of data set: how it is set up, written, read and repaired. */
export interface Subject {
  /** What an administrator installs on a new server. */
  prepare(host: LabHost): Promise<void>;
  /** Creates the application from the data on `source`. `isFirst`: there is no data yet. */
  create(place: Place, source: LabHost, isFirst: boolean): Promise<void>;
  /** Writes these entries as a client. Returns those that were acknowledged. */
  write(place: Place, entries: number[]): Promise<number[]>;
  /** All entries, as a client sees them. Throws while the service does not answer. */
  read(place: Place): Promise<number[]>;
  /** Seconds of writes that the console says a failover may lose now. */
  mayLoseSeconds(cluster: ClusterState): number;
  /** The request of the dialog that chooses between copies. */
  choose(clusterId: string, resource: string, node: string): Request;
  /** Gives a node its copy. Missing: a new node gets it by itself. */
  addCopy?(clusterId: string, resource: string, node: string): Request;
  /** What the console set up on this host and has not removed. */
  leftovers(host: LabHost): Promise<string[]>;
}

/** Until it is renamed. */
export const APPLICATION = "Shop";

/** The lines of a script's output. */
export const linesOf = async (host: LabHost, script: string): Promise<string[]> =>
  (await host.exec(["sh", "-c", script])).stdout.split("\n").filter(Boolean);
