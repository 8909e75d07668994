import type { Server } from "node:net";
import { setTimeout as pause } from "node:timers/promises";
import { type ListenOn, listen } from "@/server/start/ports";

/** Pages retry every two seconds. */
const HEAD_START = { aboveServers: 1000, ms: 4000 };

/**
 * Opens the ports for agents and for browsers. A large console lets browsers in first: Node accepts one connection per turn of
 * its event loop, and thousands of returning agents make these turns long.
 */
export async function openPorts(
  { agents, browsers }: Record<"agents" | "browsers", Server>,
  on: Record<"agents" | "browsers", ListenOn>,
  joinedServers: number,
): Promise<void> {
  const isLarge = joinedServers > HEAD_START.aboveServers;
  if (!isLarge) await listen(agents, on.agents);
  await listen(browsers, on.browsers);
  if (isLarge) await pause(HEAD_START.ms).then(() => listen(agents, on.agents));
}
