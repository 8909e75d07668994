import type { ApplicationKind } from "@/protocol/application-kind";
import type { FindTrouble } from "@/server/attention/situation";
import type { SubjectNames } from "@/server/audit/subject-names";
import type { DeleteWithCluster } from "@/server/clusters/definition-store";
import type { RenamedGroup } from "@/server/clusters/renamed-groups";
import type { FeatureConclusions } from "@/server/clusters/state-parts";
import type { FeatureOperationParts, FeatureParts } from "@/server/feature-parts";
import type { ReadOutages } from "@/server/history/measured-outage";
import type { DeleteOld } from "@/server/history/retention";
import type { Handlers } from "@/server/http/api-routes";
import type { PublishReport } from "@/server/live/published-report";
import type { FeatureLifecycle } from "@/server/operations/engine/commander";
import type { NodeSettings } from "@/server/operations/engine/node-settings";
import type { FeatureOperationKinds } from "@/server/operations/engine/operation-kind";
import type { Schedule } from "@/server/schedule/schedule";
import type { Ending } from "@/server/shut-down";

/** What a feature adds to the console. Declare it `as const satisfies FeatureServer`. */
export interface FeatureServer {
  handlers?(parts: FeatureParts): Partial<Handlers>;
  /** What its operations do. */
  operations?(parts: FeatureOperationParts): Partial<FeatureOperationKinds>;
  /** Starts what it does by itself, and returns how that ends. */
  start?(parts: FeatureParts): Ending[] | Promise<Ending[]>;
  /** Its timed work, which the scheduler runs. */
  schedule?(parts: FeatureParts): Schedule;
  /** Its parts of a cluster's state. */
  states?: Partial<FeatureConclusions["states"]>;
  troubles?: readonly FindTrouble[];
  nodeSettings?: NodeSettings;
  /** Settings that restart the cluster service on every node, so they are applied after all others. */
  lastNodeSettings?: NodeSettings;
  /** How its applications follow their cluster. */
  lifecycles?: Partial<Record<ApplicationKind, FeatureLifecycle>>;
  /** What viewers get of its fields in a server's report. */
  publishReport?: PublishReport;
  /** Outages that it measures as clients see them. */
  readOutages?: ReadOutages;
  /** Deletes its rows with states of the same age. */
  deleteOld?: DeleteOld;
  /** Gives its rows the new name of a group. */
  renameGroup?(parts: FeatureParts, renamed: RenamedGroup): Promise<void>;
  /** Deletes its rows when a cluster ends. */
  deleteWithCluster?: DeleteWithCluster;
  /** Names of its objects, for the audit. */
  subjectNames?: SubjectNames;
  /** What other features use of it. The list passes it to them. */
  provides?: object;
}

/** Gives a feature's service for one console. */
export type Provided<Service> = (parts: FeatureParts) => Service;
