import { readFile, writeFile } from "node:fs/promises";
import { gunzipSync, gzipSync } from "node:zlib";
import { z } from "zod";
import { clusterViewSchema } from "@/protocol/cluster-view";
import { agentEventSchema } from "@/protocol/event";
import { hostReportSchema } from "@/protocol/host-report";

const FILE = "bench/scale/recorded/four-nodes.json.gz";
export const RECORDED_CLUSTER = "recordedcluster";
export const RECORDED_NODES = ["alpha", "bravo", "charlie", "delta"];

/** What the agent of one node sent, or that its server crashed. */
const stepSchema = z.object({
  at: z.number(),
  node: z.string(),
  host: hostReportSchema.nullish(),
  view: clusterViewSchema.nullish(),
  event: agentEventSchema.strip().optional(),
  crash: z.literal(true).optional(),
});
export type Step = z.infer<typeof stepSchema>;

const sceneSchema = z.object({ from: z.number(), to: z.number(), steps: z.array(stepSchema) });
export type Scene = z.infer<typeof sceneSchema>;

const recordingSchema = z.object({
  corosyncConf: z.string(),
  cib: z.string(),
  /** The complete report of each node of the healthy cluster. */
  start: z.array(stepSchema),
  idle: sceneSchema,
  /** The group's owner crashes, is fenced and joins again. */
  failover: sceneSchema,
});
export type Recording = z.infer<typeof recordingSchema>;

export const readRecording = async (): Promise<Recording> =>
  recordingSchema.parse(JSON.parse(gunzipSync(await readFile(FILE)).toString()));

export const writeRecording = (recording: Recording): Promise<void> =>
  writeFile(FILE, gzipSync(JSON.stringify(recordingSchema.parse(recording))));
