import { expect, it, onTestFinished } from "vitest";
import { readCheckedOutages } from "@/features/availability/server/checked-outages";
import { SpanStore } from "@/features/availability/server/span-store";
import { ConsoleUnderTest } from "@/server/testing/console-under-test";
import { joinedCluster } from "@/server/testing/joined-cluster";

it("an outage is whole only if the checks saw it begin and end", async () => {
  const tested = await ConsoleUnderTest.start();
  onTestFinished(() => tested.stop());
  const { clusterId } = await joinedCluster(tested, await tested.signIn());
  const { database } = tested.parts;
  const spans = new SpanStore(database);
  // One result a second. At a space, the console was off.
  for (const [second, result] of [..."++---++--   --++--"].entries())
    if (result !== " ")
      spans.record(
        { clusterId, group: "Shop" },
        { up: result === "+", at: second * 1000, target: "shop" },
        2000,
      );
  await spans.save();
  expect(await readCheckedOutages(database, clusterId, 0, ["Shop", "Web"])).toMatchObject([
    { group: "Shop", from: 2000, to: 5000, outageMs: 3000, isPartial: false },
    { from: 7000, isPartial: true },
    { to: 14_000, isPartial: true },
    { from: 16_000, isPartial: true },
  ]);
  expect(await readCheckedOutages(database, clusterId, 18_000, ["Shop"])).toEqual([]);
}, 60_000);
