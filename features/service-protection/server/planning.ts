import type { ConsoleState } from "@/protocol/console-state";
import type { Definition, Witness } from "@/protocol/definition";
import type { OperationRequest, RequestOf } from "@/protocol/operation";
import type { Witnessed } from "@/protocol/witness-servers";
import type { StandbyParts, StandbyPreparation } from "@/server/applications/standby-preparation";

/** The cluster that will run a service. */
export interface Destination {
  definition: Definition;
  /** It is only planned, and will have fencing. */
  isNew: boolean;
}

export type Openings = RequestOf<"firewall.prepare">["openings"];

/** What other features provide. */
export interface Provided extends StandbyPreparation {
  chooseWitness(state: ConsoleState, cluster: Witnessed, serverId?: string): Promise<Witness>;
  missingOpenings(parts: StandbyParts, to: Destination, requests: readonly OperationRequest[]): Openings;
}

export type Planning = StandbyParts & Provided;
