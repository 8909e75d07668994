import { expect, it, onTestFinished } from "vitest";
import { readAvailability } from "@/features/availability/server/read-availability";
import { ServiceWatch } from "@/features/availability/server/service-watch";
import { keptFrom } from "@/features/retention/server/retention";
import { ConsoleUnderTest, eventually } from "@/server/testing/console-under-test";
import { joinedCluster } from "@/server/testing/joined-cluster";

it("an outage in a maintenance window does not count, also if it ends while the figures are read", async () => {
  const tested = await ConsoleUnderTest.start();
  onTestFinished(() => tested.stop());
  const { clusterId } = await joinedCluster(tested, await tested.signIn());
  const watch = new ServiceWatch({ ...tested.parts, settings: { checkNetworks: ["none"] } });
  watch.describe = () => ({ check: null, status: "up" });
  const record = (up: boolean, at: number) =>
    watch.spans.record({ clusterId, group: "Shop" }, { up, at, target: "generated" }, 600_000);
  const from = Date.now() - 1000;
  record(false, from);
  const maintenanceOf = async () => {
    const asked = Date.now();
    await eventually("time passes", () => Date.now() > asked);
    record(true, Date.now());
    return [{ from, to: from + 600_000 }];
  };
  const sources = { ...tested.parts, watch, maintenanceOf, keptFrom: keptFrom(tested.parts) };
  const { services } = await readAvailability(sources, clusterId, { timeZone: "UTC" });
  const total = services.find(({ group }) => group === "Shop")?.total;
  expect(total?.maintenanceMs).toBeGreaterThan(0);
  expect(total?.downMs).toBe(0);
}, 60_000);

it("an outage without an incident names the operation that ran when it began, and shows its figure", async () => {
  const tested = await ConsoleUnderTest.start();
  onTestFinished(() => tested.stop());
  const { clusterId } = await joinedCluster(tested, await tested.signIn());
  const watch = new ServiceWatch({ ...tested.parts, settings: { checkNetworks: ["none"] } });
  watch.describe = () => ({ check: null, status: "up" });
  const at = (seconds: number) => new Date(Date.UTC(2020, 5, 15, 12, 0, seconds));
  for (const [seconds, up] of [
    [0, true],
    [10, false],
    [20, true],
    [100, false],
    [110, true],
  ] as const)
    watch.spans.record({ clusterId, group: "Shop" }, { up, at: +at(seconds), target: "generated" }, 600_000);
  const times = { requestedAt: at(8), startedAt: at(8), endedAt: at(21) };
  const move = { type: "group.move", subject: "Shop", requestedBy: "admin", request: {}, steps: [] };
  const { id } = await tested.parts.database.prisma.operation.create({
    data: { id: crypto.randomUUID(), clusterId, state: "succeeded", outageMs: 9400, ...move, ...times },
  });
  const sources = { ...tested.parts, watch, maintenanceOf: async () => [], keptFrom: keptFrom(tested.parts) };
  const { services } = await readAvailability(sources, clusterId, { period: "2020-06", timeZone: "UTC" });
  const outages = services.find(({ group }) => group === "Shop")?.outages;
  expect(outages?.map(({ operation, exactMs }) => [operation, exactMs])).toEqual([
    [undefined, undefined],
    [id, 9400],
  ]);
}, 60_000);
