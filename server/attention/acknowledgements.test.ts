import { describe, expect, it } from "vitest";
import type { Attention } from "@/protocol/attention";
import { phrase } from "@/protocol/phrase";
import { Acknowledgements } from "@/server/attention/acknowledgements";
import { sampleDefinition } from "@/server/clusters/sample-reports";
import { createLog } from "@/server/log";
import { sharedDatabase } from "@/server/testing/database-under-test";

const NOW = 1_700_000_000_000;
const how = { by: "root", reason: "New disk on Monday", at: NOW, until: null };
const item = (kind: Attention["kind"], name: string, level: Attention["level"] = "at-risk"): Attention => ({
  id: `${kind}:${name}`,
  kind,
  level,
  about: { kind: "node", name },
  since: null,
  phrase: phrase("attention.failed", { name }),
  causes: [],
  remedies: [],
  acknowledged: null,
});
const full = item("disk-full", "alpha");
const down = item("group-down", "Web", "down");

describe("acknowledgements", () => {
  const { clusterId: id, database } = sharedDatabase(sampleDefinition);
  const acknowledged = async (one: Attention, until: number | null = null) => {
    const acknowledgements = new Acknowledgements(database(), createLog("silent"));
    await acknowledgements.acknowledge(id, one, { ...how, until });
    return (items: Attention[], at = NOW, known = true) =>
      acknowledgements.applyTo(id, items, at, known).map((each) => [each.id, each.acknowledged !== null]);
  };

  it("cover the risks that follow from a cause, but not an outage", async () => {
    const cause = item("node-down", "bravo");
    const acknowledgements = new Acknowledgements(database(), createLog("silent"));
    await acknowledgements.acknowledge(id, cause, how);
    const items = [{ ...down, causedBy: cause.id }, cause, { ...full, causedBy: cause.id }];
    expect(acknowledgements.applyTo(id, items, NOW, true)).toEqual([
      down,
      { ...cause, acknowledged: how },
      { ...full, causedBy: cause.id, acknowledged: how },
    ]);
    await acknowledgements.withdraw(id, cause.id);
  });

  it("put an item at the end of the list, also after the console was restarted", async () => {
    await acknowledged(down);
    const next = new Acknowledgements(database(), createLog("silent"));
    await next.load(NOW);
    const list = next.applyTo(id, [down, full], NOW, true);
    expect(list.map((each) => each.id)).toEqual([full.id, down.id]);
    expect(list[1]?.acknowledged).toEqual(how);
  });

  it("end at their time, and before it when the item gets worse", async () => {
    const applied = await acknowledged(full, NOW + 1000);
    expect(applied([full], NOW + 999)).toEqual([[full.id, true]]);
    expect(applied([full], NOW + 1000)).toEqual([[full.id, false]]);
    const again = await acknowledged(full, NOW + 1000);
    expect(again([{ ...full, level: "down" }])).toEqual([[full.id, false]]);
  });

  it("without a time hold until the item says something else or has been away for a minute", async () => {
    const changed = { ...full, phrase: phrase("attention.failed", { name: "beta" }) };
    expect((await acknowledged(full))([changed])).toEqual([[full.id, false]]);
    const applied = await acknowledged(full);
    applied([], NOW);
    expect(applied([full], NOW + 59_000)).toEqual([[full.id, true]]);
    applied([], NOW + 60_000);
    applied([], NOW + 120_000);
    expect(applied([full], NOW + 120_001)).toEqual([[full.id, false]]);
  });

  it("hold while only a measured value changes", async () => {
    const freeOn = (node: string, megabytes: number) => ({
      ...full,
      phrase: phrase("attention.disk-full", { node, megabytes, path: "/var" }),
    });
    const applied = await acknowledged(freeOn("alpha", 112));
    expect(applied([freeOn("alpha", 96)])).toEqual([[full.id, true]]);
    expect(applied([freeOn("beta", 96)])).toEqual([[full.id, false]]);
  });

  it("survive a time without reports", async () => {
    const applied = await acknowledged(full);
    applied([], NOW, false);
    applied([], NOW + 3_600_000, false);
    expect(applied([full], NOW + 3_600_001)).toEqual([[full.id, true]]);
  });

  it("take a failover that was read off the list for good", async () => {
    const failover = item("failover", "alpha", "notice");
    const applied = await acknowledged(failover);
    expect(applied([full, failover])).toEqual([[full.id, false]]);
    applied([], NOW + 3_600_000);
    expect(applied([failover], NOW + 7_200_000)).toEqual([]);
  });
});
