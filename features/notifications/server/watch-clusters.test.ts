import { afterEach, expect, it, vi } from "vitest";
import { ClusterWatch } from "@/features/notifications/server/watch-clusters";
import { createLog } from "@/server/log";

afterEach(() => void vi.useRealTimers());

/** Watches healthy clusters for a time. Returns the ids of the stored alerts. */
async function watch(
  ids: string[],
  ms: number,
  readIncidents: (id: string) => Promise<object[]>,
  operations = {},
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
    async () => [],
    () => [],
  );
  await vi.advanceTimersByTimeAsync(ms);
  await watching.close();
  return stored;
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
  const incident = () => {
    const [node, at] = [`node${++id}`, Date.now() - 3_600_000];
    const rest = { phases: [], groups: [], rejoinedAt: null, network: null, outcome: "fenced" };
    return { id, kind: "node", subject: node, node, begin: at, end: at, ...rest };
  };
  const stored = await watch(["noisy"], 55_000, async () => Array.from({ length: 250 }, incident));
  expect(stored.size).toBe(600);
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
  const stored = await watch([], 5000, async () => [], { 1: { ...destroy, emergency } });
  expect(stored.size).toBe(1);
});
