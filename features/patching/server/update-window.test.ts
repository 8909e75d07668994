import { afterAll, beforeAll, expect, it } from "vitest";
import { ConsoleUnderTest, eventually } from "@/server/testing/console-under-test";
import { joinedCluster } from "@/server/testing/joined-cluster";
import { standInNodes } from "@/server/testing/stand-in-nodes";

let tested: ConsoleUnderTest;
let owner: string;
let path: string;
let clusterId: string;
let nodes: Awaited<ReturnType<typeof standInNodes>>;
beforeAll(async () => {
  tested = await ConsoleUnderTest.start();
  owner = await tested.signIn();
  const joined = await joinedCluster(tested, owner);
  clusterId = joined.clusterId;
  nodes = await standInNodes(tested, joined, {}, {});
  path = `/api/v1/clusters/${clusterId}/update-window`;
}, 60_000);
afterAll(() => {
  nodes?.close();
  return tested?.stop();
});

it("updates are not scheduled for a time that is over", async () => {
  const over = { updates: "all", from: Date.now() - 2000, to: Date.now() - 1000 };
  const { body } = await tested.call("PUT", path, owner, over);
  expect(body).toMatchObject({ code: "input.invalid", detail: { fields: { to: "time.past" } } });
});

it("scheduled updates can be removed, and are requested once in the name of the person who scheduled them", async () => {
  const keeper = await tested.addPerson(owner, "keeper", { console: "administrator", clusters: {} });
  const later = { updates: "security", from: Date.now() + 60_000, to: Date.now() + 120_000 };
  await tested.call("PUT", path, keeper, later);
  const scheduled = async () => (await tested.call("GET", path, owner)).body.window;
  expect(await scheduled()).toEqual({ ...later, by: "keeper" });
  await tested.call("DELETE", path, owner);
  expect(await scheduled()).toBeNull();

  await tested.call("PUT", path, keeper, { ...later, from: Date.now() });
  await eventually("they were requested", async () => (await scheduled()) === null);
  const requested = await tested.parts.database.prisma.operation.findMany({
    where: { type: "cluster.update-servers" },
  });
  expect(requested.map(({ requestedBy }) => requestedBy)).toEqual(["keeper"]);
}, 30_000);

it("scheduled updates that fail need attention, with the reason", async () => {
  const { phrase, causes } = await eventually("the notice", () =>
    tested.parts.clusters.state(clusterId)?.attention.find(({ kind }) => kind === "schedule-failed"),
  );
  expect(phrase.fallback).toBe("The updates that keeper scheduled were skipped or did not finish.");
  const [operation] = await tested.parts.featureParts.operations.list({ clusterId, limit: 1 });
  expect(operation).toMatchObject({ problem: { message: causes[0]?.fallback } });
}, 30_000);
