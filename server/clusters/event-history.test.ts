import { randomUUID } from "node:crypto";
import { expect, it } from "vitest";
import type { AgentEvent } from "@/protocol/event";
import { EventHistory } from "@/server/clusters/event-history";
import { agentEvent } from "@/server/history/testing/sample-events";
import { sharedDatabase } from "@/server/testing/database-under-test";

const { database } = sharedDatabase();

const AT = Date.UTC(2026, 0, 2, 3, 4, 5, 678);

/** Stores events of a new server whose clock is a second ahead, and reads their rows. */
async function stored(...changes: Partial<AgentEvent>[]) {
  const from = { serverId: randomUUID(), reporter: "alpha", clusterId: null };
  const events = changes.map((change, sequence) => agentEvent({ sequence, at: AT, ...change }));
  await new EventHistory(database()).store(events, from, 1000);
  return database().prisma.event.findMany({ where: { serverId: from.serverId }, orderBy: { id: "asc" } });
}

it("events are stored in their order, to the millisecond, by both clocks", async () => {
  const said = { node: "节点", durationMs: 1.5, params: { rc: 7 }, text: `it's "gone"` };
  expect(await stored(said, { at: AT - 1, clockOffsetMs: -2 })).toMatchObject([
    { ...said, sequence: 0n, reporter: "alpha", at: new Date(AT), occurredAt: new Date(AT - 1000) },
    { sequence: 1n, node: null, at: new Date(AT - 1), occurredAt: new Date(AT + 1) },
  ]);
});

it("an event with a date that could not be read back is refused", async () => {
  await expect(stored({ at: Number.MAX_SAFE_INTEGER })).rejects.toThrow("after the year 9999");
});

it("an event that is sent again uses up no id", async () => {
  const history = new EventHistory(database());
  const from = { serverId: randomUUID(), reporter: "alpha", clusterId: null };
  const event = (sequence: number) => agentEvent({ sequence, at: AT });
  const first = await history.store([event(0)], from, 0);
  await history.store([event(0)], from, 0);
  expect(await history.store([event(0), event(1)], from, 0)).toBe(first + 1);
});
