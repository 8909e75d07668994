import type { z } from "zod";
import type { Hosting, Typed } from "@/protocol/hosting";
import type { ResourceType } from "@/protocol/resource-type";

type Fields = Readonly<Record<string, z.ZodType>>;
type Names = Readonly<Record<string, string>>;

/** What a feature adds to the protocol. Declare it `as const satisfies FeatureProtocol`, so that its names stay types. */
export interface FeatureProtocol {
  /** Endpoints, as in protocol/api.ts. */
  api?: object;
  /** Made with `operationEntry`. */
  operations?: readonly { request: z.ZodType }[];
  /** Tasks of agents. */
  tasks?: Readonly<Record<string, { input: z.ZodType; result: z.ZodType }>>;
  /** Packages that agents may install. */
  packages?: readonly string[];
  /** Settings of the console, by environment variables (docs/reference/settings.md). */
  environment?: Fields;
  /** The same in the console's configuration. */
  configuration?(environment: never): object;
  /** What administrators decide: fields of a definition. */
  decisions?: Fields;
  /** Those decisions that the plan of a new cluster can contain. */
  plannedDecisions?: Fields;
  /** The decisions in the properties of a cluster, where all are required. */
  properties?: Fields;
  /** Edits of a definition. Their description says what they change. */
  edits?: readonly z.ZodType[];
  /** A check across several fields of a definition. */
  check?(decided: never, report: never): void;
  /** Fields of a server's report. */
  report?: Fields;
  /** Fields of a cluster's state. */
  state?: Fields;
  /** Kinds of attention items, each with the platform's kind that it is listed after (protocol/attention.ts). */
  attention?: Names;
  /** Buttons of attention items. `do` is the id of the command that the button runs on the named object. */
  remedies?: readonly z.ZodType[];
  /** Settings that attention items can offer to configure, each with the id of the command that opens its dialog. */
  settings?: Names;
  /** How the ids of constraints begin that its programs on the nodes add and remove by themselves. */
  temporaryConstraints?: string;
  /** A node's utilization attributes, from the cluster's options. Agents write them with every change of the CIB. */
  nodeUtilization?(options: Names, node: string): Names;
  /** Its resource agents, by their type. Only those that claim something or that forms offer need an entry. */
  resourceTypes?: Readonly<Record<string, ResourceType>>;
  /** How the hosting of a cluster with these fence devices differs from a LAN; null: none of them is the feature's. */
  hosting?(devices: readonly Typed[]): Partial<Hosting> | null;
}
