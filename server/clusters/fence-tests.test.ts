import { randomUUID } from "node:crypto";
import { describe, expect, it } from "vitest";
import { FenceTests } from "@/server/clusters/fence-tests";
import { sampleDefinition } from "@/server/clusters/sample-reports";
import { provenTest } from "@/server/clusters/sample-state";
import { withFenceDevice } from "@/server/clusters/testing/fence-edit";
import { sharedDatabase } from "@/server/testing/database-under-test";

const test = { at: 1_700_000_000_000, by: "root", answers: provenTest.answers };

describe("what came of testing fence devices", () => {
  const { clusterId: id, database } = sharedDatabase(sampleDefinition);
  /** As a console has them after its start. */
  async function loaded() {
    const tests = new FenceTests(database());
    await tests.load();
    return tests;
  }

  it("is remembered also by the next console", async () => {
    const tests = await loaded();
    await tests.record(id, sampleDefinition, "Power", test);
    const next = await loaded();
    for (const each of [tests, next])
      expect(each.of(id, sampleDefinition)).toEqual({ Power: { ...test, current: true } });
    expect(next.of(randomUUID(), sampleDefinition)).toEqual({});
  });

  it("proves nothing of a device that was changed since, until it is tested as it is then", async () => {
    const tests = await loaded();
    await tests.record(id, sampleDefinition, "Power", test);
    const changed = withFenceDevice({ parameters: { ip: "192.0.2.9" }, plugs: { alpha: "1", beta: "3" } });
    expect(tests.of(id, changed).Power?.current).toBe(false);
    await tests.record(id, changed, "Power", { ...test, at: test.at + 1 });
    expect(tests.of(id, changed).Power).toMatchObject({ at: test.at + 1, current: true });
    expect(tests.of(id, sampleDefinition).Power?.current).toBe(false);
  });

  it("is forgotten with its secrets", async () => {
    const tests = await loaded();
    await tests.forget(id, "Power");
    expect(tests.of(id, sampleDefinition)).toEqual({});
    const next = await loaded();
    expect(next.of(id, sampleDefinition)).toEqual({});
  });

  it("kept by another version in a form of its own counts as none", async () => {
    const data = { clusterId: id, device: "Power", tested: {}, at: new Date(), by: "root" };
    await database().prisma.fenceTest.create({ data: { ...data, answers: [{ other: 1 }] } });
    const tests = await loaded();
    expect(tests.of(id, sampleDefinition)).toEqual({});
  });
});
