import { z } from "zod";
import type { FeatureProtocol } from "@/protocol/feature-protocol";
import { idSchema, nodeNameSchema, textSchema, typedNameSchema } from "@/protocol/names";
import { operationEntry } from "@/protocol/operation-entry";
import { watchdogSchema } from "@/protocol/watchdog";

const onCluster = { id: idSchema, clusterId: idSchema };
const none = z.strictObject({});
const decision = { watchdogFencing: z.literal(true).optional() } as const;

const operations = [
  /** If it is on already, this repairs its settings. */
  operationEntry({
    request: z.strictObject({
      ...onCluster,
      type: z.literal("watchdog-fencing.enable"),
      witnessServerId: idSchema
        .optional()
        .describe("becomes the witness; missing: the console's machine, if two nodes have no witness"),
    }),
    cancellation: "engine",
    commands: "commands.none-watchdog",
  }),
  operationEntry({
    request: z.strictObject({
      ...onCluster,
      type: z.literal("watchdog-fencing.disable"),
      confirmNoFencing: typedNameSchema
        .nullable()
        .default(null)
        .describe("the cluster's name, if it has no fence device"),
      reason: textSchema.max(500).default(""),
    }),
    cancellation: "engine",
    commands: "commands.none-watchdog",
  }),
  /** Lets the watchdog of an idle node run out, which resets its server. */
  operationEntry({
    request: z.strictObject({
      ...onCluster,
      type: z.literal("watchdog-fencing.test"),
      node: nodeNameSchema,
      confirmName: typedNameSchema.describe("the node's name"),
    }),
    cancellation: "engine",
    commands: "commands.none-watchdog",
  }),
] as const;

export const resultSchema = z.enum(["passed", "failed", "interrupted"]);

const tasks = {
  /** Answers the watchdog that would fence this server. Loads softdog if there is none. */
  "watchdog.prepare": { input: none, result: watchdogSchema },
  /** Configures SBD without a disk, for the next start of Corosync. Safe to repeat. */
  "watchdog.configure": {
    input: z.strictObject({
      watchdogSeconds: z.number().int().min(5).max(120),
      startDelaySeconds: z.number().int().min(0).max(86_400),
    }),
    result: none,
  },
  /** Removes that configuration. SBD runs until Corosync stops. */
  "watchdog.leave": { input: none, result: none },
  /** Starts the best watchdog and does not feed it. */
  "watchdog.test": { input: z.strictObject({ id: idSchema, skipsFailed: z.boolean() }), result: none },
  "watchdog.read-test": {
    input: z.strictObject({ id: idSchema }),
    result: z.strictObject({
      watchdog: z.string(),
      result: resultSchema.nullable().describe("null: it runs"),
    }),
  },
} as const;

export const watchdogPackages = ["sbd"] as const;

export const watchdogProtocol = {
  operations,
  tasks,
  packages: watchdogPackages,
  decisions: decision,
  properties: decision,
  state: {
    watchdogFencing: z
      .boolean()
      .default(false)
      .describe("the console has set up watchdog fencing, or a part of it"),
  },
  attention: { "watchdog-unsafe": "node-unfenceable" },
  settings: { watchdog: "watchdog-on" },
} as const satisfies FeatureProtocol;
