import type { AgentEvent } from "@/protocol/event";
import type { NumberedEvent } from "@/server/history/first-reports";

let id = 0;

/** Events are numbered in the order in which they are made. */
export const event = (
  at: number,
  kind: string,
  node: string,
  resource: string | null = null,
  params = {},
): NumberedEvent => ({ id: ++id, at, kind, node, resource, params, durationMs: null });

export const started = (at: number, node: string, resource: string, durationMs = 10) => ({
  ...event(at, "resource-started", node, resource),
  durationMs,
});
export const stopped = (at: number, node: string, resource: string, durationMs = 50) => ({
  ...event(at, "resource-stopped", node, resource),
  durationMs,
});

/** An event as an agent sends it. */
export const agentEvent = (
  fields: Pick<AgentEvent, "sequence" | "at"> & Partial<AgentEvent>,
): AgentEvent => ({
  boot: "b",
  kind: "other",
  node: null,
  resource: null,
  durationMs: null,
  params: {},
  text: "",
  ...fields,
});
