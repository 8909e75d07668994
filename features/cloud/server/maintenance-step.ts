import type { NodeState } from "@/protocol/console-state";

/** Who requests the drains. No user can have this name. */
export const REQUESTER = "(cloud maintenance)";

export interface NodeFacts {
  state: NodeState["state"];
  /** Paused by an administrator. A resume would end that too. */
  isPaused: boolean;
  /** Since when maintenance has been near; null: none is. */
  dueSince: number | null;
  /** Another node can take its groups. */
  hasStandby: boolean;
  /** The node's last drain or resume. */
  last: { type: string; requestedBy: string; requestedAt: Date } | null;
}

/** Drains once for each maintenance, and resumes only its own drains. What an administrator did stays. */
export function maintenanceStep({
  state,
  isPaused,
  dueSince,
  hasStandby,
  last,
}: NodeFacts): "node.drain" | "node.resume" | null {
  const isOwnDrain = last?.type === "node.drain" && last.requestedBy === REQUESTER;
  if (dueSince === null) return isOwnDrain && state === "paused" && !isPaused ? "node.resume" : null;
  const isHandled = last !== null && last.requestedAt.getTime() >= dueSince;
  return !isHandled && hasStandby && (state === "up" || (state === "paused" && isPaused))
    ? "node.drain"
    : null;
}
