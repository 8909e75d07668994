import { z } from "zod";
import { digestSchema } from "@/protocol/agent-package";

/**
 * The version of the messages between agent and console. Raise it with every change of `report`, `events`, or the steps,
 * inputs and results of tasks. An added field counts too, because the schemas are strict (agent-protocol.test.ts fails until it
 * is raised). An agent speaks only its own version, and the console decides whether it is compatible.
 */
export const PROTOCOL_VERSION = 26;
/**
 * The oldest version of agents that is compatible with this console, in both directions. Raise it when the console would
 * refuse a message of such an agent. An agent that sends no version speaks 1.
 */
export const OLDEST_AGENT_PROTOCOL = 1;

/**
 * What of the wire is the same in every version, so that an agent which is not understood can be told so, shown and updated: what
 * both say as a connection begins (below), `hello`, `pulse`, `renew` and `task-end`, and these tasks. agent-protocol.test.ts
 * holds their form.
 */
export const tasksOfEveryVersion = ["agent.update", "agent.update-outcome"] as const;
/** The first version whose agents can cancel a task. For older agents, the console only stops waiting for the task. */
export const CANCELS_SINCE = 4;
/** The first version whose agents keep applications in line with changes of the cluster. */
export const FOLLOWS_SINCE = 11;
/** The first version whose agents run jobs. Older ones get the task itself, with the longest deadline. */
export const JOBS_SINCE = 14;

/** The first version whose agents support watchdog fencing. */
export const WATCHDOG_SINCE = 22;
/** Older agents leave SBD in two-node mode after a change of the witness. */
export const ENDS_TWO_NODE_SINCE = 23;
/** `cluster.stop` takes `staysEnabled`. */
export const STAYS_ENABLED_SINCE = 23;
/** Older agents may fence another node while they have no quorum. */
export const FENCE_CHECKS_QUORUM_SINCE = 26;
/** Messages that are only taken of an agent that is understood: the others say nothing of its server or cluster. */
export const messagesOfVersion = ["report", "events", "task-step"] as const;

/** Agent → console, in the handshake (socket.io's `auth`). What later versions say besides is passed over. */
export const greetingSchema = z.object({
  protocol: z.number().int().min(0).max(1_000_000).default(1),
  agentVersion: z.string().max(100).nullable().default(null),
  /** Of its program; null: it does not tell. */
  agentDigest: digestSchema.nullable().default(null),
  /** Of the package that updates it; missing: `deb`. Any text, because a later agent may know more formats. */
  packageFormat: z.string().max(100).optional(),
});
export type Greeting = z.infer<typeof greetingSchema>;

/** Console → agent, `welcome`, first on each connection: which versions it understands. */
export const welcomeSchema = z.object({
  oldest: z.number().int().min(0),
  newest: z.number().int().min(0),
});
export type Understood = z.infer<typeof welcomeSchema>;

export const understood: Understood = { oldest: OLDEST_AGENT_PROTOCOL, newest: PROTOCOL_VERSION };

/** Compares an agent's version with the range that a console supports. Console and agent both use it. */
export function standingOf(
  { oldest, newest }: Understood,
  protocol: number,
): "understood" | "too-old" | "too-new" {
  if (protocol < oldest) return "too-old";
  return protocol > newest ? "too-new" : "understood";
}

/** `5–6`, or `6`: for texts in any language. */
export const rangeOf = ({ oldest, newest }: Understood) =>
  oldest === newest ? `${newest}` : `${oldest}–${newest}`;
