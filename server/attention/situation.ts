import type { Attention } from "@/protocol/attention";
import type { ClusterState } from "@/protocol/console-state";
import type { Definition } from "@/protocol/definition";
import type { Incident } from "@/protocol/history";
import type { HostReport } from "@/protocol/host-report";

/** Input of the functions that find troubles. */
export interface Situation {
  definition: Definition;
  cluster: Omit<ClusterState, "attention">;
  /** Node → the last report of its server; null: its agent is silent. */
  hosts: Record<string, HostReport | null>;
  /** Recent failures with their outcome, newest first. */
  incidents: readonly Incident[];
  /** Address of a resource → MAC address of another machine that uses it too. */
  takenAddresses: Record<string, string>;
  now: number;
}

/** An item without its id and acknowledgement. */
export type Trouble = Omit<Attention, "id" | "acknowledged"> & {
  /** Replaces the object's name in the id, where one object may have several items of a kind. */
  incident?: number | string;
};

/** Finds every trouble of one kind. */
export type FindTrouble = (situation: Situation) => Trouble[];
