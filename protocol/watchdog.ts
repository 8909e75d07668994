import { z } from "zod";

/** A watchdog device that programs can open. */
export const watchdogSchema = z.strictObject({
  device: z.string().describe("/dev/watchdog0"),
  /** Its name according to the driver. */
  identity: z.string(),
  /** A software watchdog: it cannot reset a server whose kernel hangs completely. */
  software: z.boolean(),
  /** It cannot be stopped once it is running (nowayout), so stopping its program resets the server. false: or unknown. */
  unstoppable: z.boolean(),
});
export type Watchdog = z.infer<typeof watchdogSchema>;

/** SBD as it is set up on a server. */
export const sbdStateSchema = z.strictObject({
  active: z.boolean(),
  enabled: z.boolean().describe("starts, and has to, with Corosync"),
  /** The disks in its settings; none: it only uses a watchdog. */
  disks: z.array(z.string()),
  /** Whether Understudy wrote these settings. */
  ours: z.boolean(),
  /** The timeout of the watchdog that the running SBD holds open. null: it holds none that resets. Missing: unknown. */
  watchdogSeconds: z.number().int().nullable().optional(),
  isWatchdogTested: z.boolean().optional().describe("it has reset this server in a test"),
});
export type SbdState = z.infer<typeof sbdStateSchema>;

/** In a cluster whose nodes are fenced by their own watchdogs. */
export const watchdogStateSchema = z.strictObject({
  seconds: z
    .number()
    .nullable()
    .describe("after which a lost node counts as reset; null: each node derives it"),
  without: z.array(z.string()).describe("running nodes whose watchdog would not reset them in time"),
  unknown: z.array(z.string()).describe("nodes that do not run, or do not report their watchdog"),
  untested: z.array(z.string()).optional().describe("nodes whose watchdog has never reset them in a test"),
});
export type WatchdogState = z.infer<typeof watchdogStateSchema>;
