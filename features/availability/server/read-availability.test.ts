import { afterAll, beforeAll, expect, it } from "vitest";
import { readCheckedOutages } from "@/features/availability/server/checked-outages";
import { readAvailability } from "@/features/availability/server/read-availability";
import { figureReader } from "@/features/availability/server/service-figures";
import { ServiceWatch } from "@/features/availability/server/service-watch";
import { keptFrom } from "@/features/retention/server/retention";
import { ConsoleUnderTest, eventually } from "@/server/testing/console-under-test";
import { joinedCluster } from "@/server/testing/joined-cluster";

let tested: ConsoleUnderTest;
let clusterId: string;
beforeAll(async () => {
  tested = await ConsoleUnderTest.start();
  ({ clusterId } = await joinedCluster(tested, await tested.signIn()));
}, 60_000);
afterAll(() => tested?.stop());

/** A group whose results the test records. More than `gapMs` between two of them is a gap. */
function measured(group: string, gapMs = 600_000) {
  const watch = new ServiceWatch({ ...tested.parts, settings: { checkNetworks: ["none"] } });
  watch.describe = () => ({ check: null, status: "up" });
  return {
    record: (up: boolean, at: number) =>
      watch.spans.record({ clusterId, group }, { up, at, target: "generated" }, gapMs),
    sources: { ...tested.parts, watch, maintenanceOf: async () => [], keptFrom: keptFrom(tested.parts) },
  };
}

it("an outage in a maintenance window does not count, also if it ends while the figures are read", async () => {
  const { record, sources } = measured("Mail");
  const from = Date.now() - 1000;
  record(false, from);
  const maintenanceOf = async () => {
    const asked = Date.now();
    await eventually("time passes", () => Date.now() > asked);
    record(true, Date.now());
    return [{ from, to: from + 600_000 }];
  };
  const { services } = await readAvailability({ ...sources, maintenanceOf }, clusterId, { timeZone: "UTC" });
  const total = services.find(({ group }) => group === "Mail")?.total;
  expect(total?.maintenanceMs).toBeGreaterThan(0);
  expect(total?.downMs).toBe(0);
});

it("an outage without an incident names the operation that ran when it began, and shows its figure", async () => {
  const { record, sources } = measured("Shop");
  const at = (seconds: number) => new Date(Date.UTC(2020, 5, 15, 12, 0, seconds));
  // It begins up, and each result differs from the last.
  for (const [index, seconds] of [0, 10, 20, 100, 110].entries()) record(index % 2 === 0, +at(seconds));
  const times = { requestedAt: at(8), startedAt: at(8), endedAt: at(21) };
  const move = { type: "group.move", subject: "Shop", requestedBy: "admin", request: {}, steps: [] };
  const { id } = await tested.parts.database.prisma.operation.create({
    data: { id: crypto.randomUUID(), clusterId, state: "succeeded", outageMs: 9400, ...move, ...times },
  });
  const { services } = await readAvailability(sources, clusterId, { period: "2020-06", timeZone: "UTC" });
  const outages = services.find(({ group }) => group === "Shop")?.outages;
  expect(outages?.map(({ operation, exactMs }) => [operation, exactMs])).toEqual([
    [undefined, undefined],
    [id, 9400],
  ]);
});

it("an outage is whole only if the checks saw it begin and end", async () => {
  const { record, sources } = measured("Till", 2000);
  const { database } = tested.parts;
  // One result a second. At a space, the console was off.
  for (const [second, result] of [..."++---++--   --++--"].entries())
    if (result !== " ") record(result === "+", second * 1000);
  await sources.watch.spans.save();
  expect(await readCheckedOutages(database, clusterId, 0, ["Till", "Web"])).toMatchObject([
    { group: "Till", from: 2000, to: 5000, outageMs: 3000, isPartial: false },
    { from: 7000, isPartial: true },
    { to: 14_000, isPartial: true },
    { from: 16_000, isPartial: true },
  ]);
  expect(await readCheckedOutages(database, clusterId, 18_000, ["Till"])).toEqual([]);
});

it("an outage lowers the ratios that Prometheus reads", async () => {
  const { record, sources } = measured("Blog");
  const from = Date.now() - 5000;
  for (const [second, result] of [..."++-++"].entries()) record(result === "+", from + second * 1000);
  expect(await figureReader(sources)(clusterId)).toEqual([
    { group: "Blog", isUp: true, ratios: { "1d": 0.75, "30d": 0.75, "365d": 0.75 } },
  ]);
});
