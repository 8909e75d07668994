import type { Place } from "@/components/place/place";
import type { ConsoleState } from "@/protocol/console-state";
import { awaitsAcknowledgement } from "@/protocol/emergency";
import type { Operation, WaitingOperation } from "@/protocol/operation";
import type { You } from "@/protocol/people";
import { suffices } from "@/protocol/role-order";

const isWaiting = (operation: Operation): operation is WaitingOperation => operation.state === "waiting";

/** What waits for approval, the first to expire first: on the cluster that a page is about, or on all. */
export const waitingOperations = (
  operations: ConsoleState["operations"],
  place: Place | null = null,
): WaitingOperation[] =>
  Object.values(operations)
    .filter(isWaiting)
    .filter(({ clusterId }) => !place || !("clusterId" in place) || place.clusterId === clusterId)
    .sort((a, b) => a.expiresAt - b.expiresAt);

/** Somebody's own, also where a program asked in that one's name. Whose it is in the end says the console. */
export const isOwn = ({ requestedBy }: WaitingOperation, name: string): boolean =>
  requestedBy === name || requestedBy.startsWith(`${name} (`);

/** An emergency that the reader could have approved, and that nobody has acknowledged. */
export function isYoursToAcknowledge(operation: Operation, you: You | null): boolean {
  const { emergency, clusterId } = operation;
  if (!you || !emergency || !awaitsAcknowledgement(operation)) return false;
  return emergency.person !== you.user.name && suffices(you.rights, emergency.need, clusterId);
}

/** Those emergencies, of all clusters, the oldest first. */
export const emergenciesFor = (operations: ConsoleState["operations"], you: You | null): Operation[] =>
  Object.values(operations)
    .filter((operation) => isYoursToAcknowledge(operation, you))
    .sort((a, b) => a.requestedAt - b.requestedAt);
