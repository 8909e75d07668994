import { expect, it } from "vitest";
import { maintenanceStep, type NodeFacts, REQUESTER } from "@/features/cloud/server/maintenance-step";

const due: NodeFacts = { state: "up", isPaused: false, dueSince: 1000, hasStandby: true, last: null };
const last = (type: string, requestedBy: string, at = 2000) => ({
  last: { type, requestedBy, requestedAt: new Date(at) },
});
const over = { state: "paused", dueSince: null, ...last("node.drain", REQUESTER) } as const;

it.each<[string, Partial<NodeFacts>, string | null]>([
  ["is drained when maintenance is near", {}, "node.drain"],
  ["is drained again for the next maintenance", last("node.resume", REQUESTER, 500), "node.drain"],
  ["is drained although it is paused", { state: "paused", isPaused: true }, "node.drain"],
  ["keeps serving if no other can take over", { hasStandby: false }, null],
  ["is left alone in maintenance mode", { state: "maintenance" }, null],
  ["stays up after an administrator resumed it", last("node.resume", "admin"), null],
  ["stays drained while the maintenance lasts", { ...over, dueSince: 3000 }, null],
  ["is resumed afterwards", over, "node.resume"],
  ["stays drained if an administrator drained it", { ...over, ...last("node.drain", "admin") }, null],
  ["stays paused if an administrator paused it", { ...over, isPaused: true }, null],
])("a node %s", (_name, facts, step) => {
  expect(maintenanceStep({ ...due, ...facts })).toBe(step);
});
