import { poll } from "@/common/poll";
import type { AgentHub } from "@/server/agents/agent-hub";

/** An agent that has been silent for longer is not just busy. */
const LATE_AT_MOST_MS = 8000;
const LOOK_EVERY_MS = 50;

/** The agent of a busy server can miss a few pulses while its connection stands. An operation must not take it for absent. */
export async function awaitLateAgents(
  hub: Pick<AgentHub, "isReachable" | "greetingOf" | "heardAt">,
  serverIds: readonly string[],
): Promise<void> {
  const isLate = (id: string) =>
    !hub.isReachable(id) &&
    hub.greetingOf(id) !== null &&
    Date.now() - (hub.heardAt(id) ?? 0) < LATE_AT_MOST_MS;
  await poll(() => !serverIds.some(isLate), { withinMs: LATE_AT_MOST_MS, everyMs: LOOK_EVERY_MS });
}
