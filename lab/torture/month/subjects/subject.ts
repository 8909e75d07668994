import type { Past } from "@/lab/database-pasts/past";
import type { LabHost } from "@/lab/lab";
import type { LabOptions } from "@/lab/open-lab";
import type { Stand } from "@/lab/stand/stand";
import type { LabCluster } from "@/lab/stand/web-cluster";
import type { DataSet } from "@/protocol/application";
import type { ClusterState } from "@/protocol/console-state";

export type Request = Parameters<Stand["client"]["operate"]>[0];

/** A cluster with the application. */
export interface Place {
  stand: Stand;
  clusterId: string;
  /** Of the application. */
  address: string;
  /** The hosts that may be its nodes. */
  servers: string[];
}

export async function clusterAt({ stand, clusterId }: Place): Promise<ClusterState> {
  const cluster = (await stand.client.state()).clusters[clusterId];
  if (!cluster) throw new Error("the console has lost the cluster");
  return cluster;
}

/** One kind of data set: how it is set up, written, read and repaired. */
export interface Subject {
  lab: Pick<LabOptions, "servers" | "packages" | "kernel" | "sharedDisks" | "sharedDiskMiB">;
  /** The hosts that may be nodes. The first two are. */
  servers: string[];
  timing?: LabCluster["timing"];
  /** What an administrator installs on a new server. */
  prepare(host: LabHost): Promise<void>;
  /** Creates the application from the data on `source`. `isFirst`: there is no data yet. */
  create(place: Place, source: LabHost, isFirst: boolean): Promise<void>;
  /** Creates a second cluster, and makes it the standby site. */
  addSite?(place: Place): Promise<Place>;
  /** Writes these entries as a client. Returns those that were acknowledged. */
  write(place: Place, entries: number[]): Promise<number[]>;
  /** All entries, as a client sees them. Throws while the service does not answer. */
  read(place: Place): Promise<number[]>;
  /** How long the last writes may take to reach the node that took over. Missing: they are there when it serves. */
  arrivalSeconds?: number;
  /** Seconds of writes that the console says a failover may lose now. null: it says that this is unknown. Missing: none. */
  mayLoseSeconds?(cluster: ClusterState, dataSet: DataSet): number | null;
  /** The request of the dialog that chooses between copies. Missing: there is only one. */
  choose?(clusterId: string, resource: string, node: string): Request;
  /** Prepares the request that gives a node its copy; null: the console offers none. Missing: a new node gets it by itself. */
  addCopy?(place: Place, node: string): Promise<Request | null>;
  /** Settings and layouts that an administrator may give the running servers. */
  pasts?: { all: readonly Past[]; run(host: LabHost, script: string): Promise<unknown> };
  /** What the console set up on this host and has not removed, after the host or the application was removed. */
  leftovers(host: LabHost, removed: "node" | "application"): Promise<string[]>;
}

/** Until it is renamed. */
export const APPLICATION = "Shop";

export const THREE_SERVERS = ["alpha", "bravo", "charlie"];

/** How the tools say that they found nothing. */
const NOTHING = /No such file or directory|No records found/;

/** What a search prints. Its errors count too, so that a broken script does not pass as a clean host. */
export async function findingsOf(host: LabHost, script: string): Promise<string[]> {
  const { stdout, stderr } = await host.exec(["sh", "-c", script]);
  return `${stdout}\n${stderr}`.split("\n").filter((line) => line !== "" && !NOTHING.test(line));
}
