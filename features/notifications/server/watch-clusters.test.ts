import { afterEach, expect, it, vi } from "vitest";
import type { PlannedFailure } from "@/features/notifications/protocol";
import { ClusterWatch } from "@/features/notifications/server/watch-clusters";
import { ruleWith } from "@/features/notifications/testing/webhook-channel";
import { createLog } from "@/server/log";

afterEach(() => void vi.useRealTimers());

/** Watches healthy clusters for a time. Returns the ids of the stored alerts, and the queued messages. */
async function watch(
  ids: string[],
  ms: number,
  readIncidents: (id: string) => Promise<object[]>,
  { operations = {}, drills = [] as PlannedFailure[], channels = [] as object[] } = {},
) {
  vi.useFakeTimers();
  const stored = new Set<string>();
  const queued: { channelId: string; title: string }[] = [];
  const none: never[] = [];
  const nodes = { node1: { name: "node1", state: "up", agent: "connected" } };
  const cluster = (id: string) => ({ id, state: "up", nodes, groups: {}, resources: {}, attention: [] });
  const prisma = {
    notificationAlert: {
      deleteMany: async () => {},
      findMany: async () => [],
      createMany: ({ data }: { data: { id: string }[] }) => data.map(({ id }) => stored.add(id)),
    },
    notificationDelivery: {
      findMany: async () => queued,
      createMany: ({ data }: { data: typeof queued }) => queued.push(...data),
    },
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
  const watching = new ClusterWatch(
    parts as never,
    { enabled: async () => channels } as never,
    async () => drills,
    () => [],
  );
  await vi.advanceTimersByTimeAsync(ms);
  await watching.close();
  return { stored, queued };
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
  const { stored } = await watch(["noisy"], 55_000, async () => Array.from({ length: 250 }, incident));
  expect(stored.size).toBe(600);
});

it.each([
  ["is part of a drill that caused a failure", true, 0],
  ["is reported if the drill was skipped", false, 1],
])("a node's failure just after a drill %s", async (_, causedFailure, alerts) => {
  const at = Date.now() - 3_600_000;
  const drills = [{ id: "d", startedAt: at, endedAt: at, causedFailure, complaint: null }];
  const { stored } = await watch(["shop"], 5000, async () => [nodeFailure(1, at + 5000)], { drills });
  expect(stored.size).toBe(alerts);
});

it("follows a failure with its recovery if the node is back before the failure is reported", async () => {
  const channels = [
    { id: "both", rule: ruleWith({ kinds: ["failover", "recovered"] }) },
    { id: "failures", rule: ruleWith({ kinds: ["failover"] }) },
    { id: "outages", rule: ruleWith({ kinds: ["service-down", "recovered"] }) },
  ];
  const failure = { ...nodeFailure(1, Date.now()), rejoinedAt: Date.now() + 5000 };
  const { queued } = await watch(["shop"], 20_000, async () => [failure], { channels });
  expect(queued.map(({ channelId, title }) => `${channelId}: ${title}`)).toEqual([
    expect.stringMatching(/^both: .* node1 failed/),
    expect.stringMatching(/^failures: .* node1 failed/),
    expect.stringMatching(/^both: .* node1 is back/),
  ]);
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
  const { stored } = await watch([], 5000, async () => [], { operations: { 1: { ...destroy, emergency } } });
  expect(stored.size).toBe(1);
});
