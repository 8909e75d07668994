import { afterEach, expect, it, vi } from "vitest";
import type { PlannedFailure } from "@/features/notifications/protocol";
import { ClusterWatch } from "@/features/notifications/server/watch-clusters";
import { createLog } from "@/server/log";

afterEach(() => void vi.useRealTimers());

/** Watches healthy clusters for a time. Returns the ids of the stored alerts. */
async function watch(
  ids: string[],
  ms: number,
  readIncidents: (id: string) => Promise<object[]>,
  { operations = {}, drills = [] as PlannedFailure[] } = {},
) {
  vi.useFakeTimers();
  const stored = new Set<string>();
  const none: never[] = [];
  const cluster = (id: string) => ({ id, state: "up", nodes: {}, groups: {}, resources: {}, attention: [] });
  const prisma = {
    notificationAlert: {
      deleteMany: async () => {},
      findMany: async () => [],
      createMany: ({ data }: { data: { id: string }[] }) => data.map(({ id }) => stored.add(id)),
    },
    notificationDelivery: { createMany: () => {} },
    $transaction: async () => {},
  };
  const parts = {
    log: createLog("silent"),
    database: { state: "up", prisma },
    live: {
      current: {
        clusters: Object.fromEntries(ids.map((id) => [id, cluster(id)])),
        attention: [],
        operations,
      },
    },
    operations: { changeOf: () => null },
    clusters: { incidents: () => none, require: (id: string) => id, readIncidents },
  };
  const channels = { enabled: async () => [] };
  const watching = new ClusterWatch(
    parts as never,
    channels as never,
    async () => drills,
    () => [],
  );
  await vi.advanceTimersByTimeAsync(ms);
  await watching.close();
  return stored;
}

function nodeFailure(id: number, at: number) {
  const rest = { phases: [], groups: [], rejoinedAt: null, network: null, outcome: "fenced" };
  return { id, kind: "node", subject: `node${id}`, node: `node${id}`, begin: at, end: at, ...rest };
}

it("keeps reading the incidents of other clusters while those of one cannot be read", async () => {
  const read: string[] = [];
  await watch(["odd", "other"], 25_000, async (id) => {
    if (id === "odd" && read.includes(id)) throw new RangeError("Invalid time value");
    read.push(id);
    return [];
  });
  expect(read).toEqual(["odd", "other", "other", "other"]);
});

it("opens a limited number of alerts for a flood of incidents", async () => {
  let id = 0;
  const incident = () => nodeFailure(++id, Date.now() - 3_600_000);
  const stored = await watch(["noisy"], 55_000, async () => Array.from({ length: 250 }, incident));
  expect(stored.size).toBe(600);
});

it.each([
  ["is part of a drill that caused a failure", true, 0],
  ["is reported if the drill was skipped", false, 1],
])("a node's failure just after a drill %s", async (_, causedFailure, alerts) => {
  const at = Date.now() - 3_600_000;
  const drills = [{ id: "d", startedAt: at, endedAt: at, causedFailure, complaint: null }];
  const stored = await watch(["shop"], 5000, async () => [nodeFailure(1, at + 5000)], { drills });
  expect(stored.size).toBe(alerts);
});

it("reports an emergency once, also if it has destroyed its cluster", async () => {
  const emergency = { dangers: ["destroy-cluster"], reason: "Flood" };
  const destroy = {
    id: "1",
    clusterId: "gone",
    subject: "shop",
    requestedBy: "ann",
    requestedAt: Date.now(),
  };
  const stored = await watch([], 5000, async () => [], { operations: { 1: { ...destroy, emergency } } });
  expect(stored.size).toBe(1);
});
