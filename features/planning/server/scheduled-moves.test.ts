import { afterAll, beforeAll, expect, it } from "vitest";
import { withFailback } from "@/compiler/editing/failback";
import { shopDefinition } from "@/compiler/editing/testing/shop-definition";
import { moveObstacle } from "@/features/planning/compiler/move-obstacle";
import { dueMoves, followMove, readMoves } from "@/features/planning/server/run-moves";
import { ConsoleUnderTest } from "@/server/testing/console-under-test";
import { joinedCluster } from "@/server/testing/joined-cluster";

let tested: ConsoleUnderTest;
let owner: string;
let clusterId: string;
beforeAll(async () => {
  tested = await ConsoleUnderTest.start();
  owner = await tested.signIn();
  ({ clusterId } = await joinedCluster(tested, owner));
}, 60_000);
afterAll(() => tested?.stop());

const call = async (method: string, body?: object) =>
  (await tested.call(method, `/api/v1/clusters/${clusterId}/scheduled-moves`, owner, body)).body;
const tonight = { group: "Web", node: "alpha", at: Date.now() + 3_600_000 };

it("a past time and unknown names are refused", async () => {
  expect((await call("POST", { ...tonight, at: 1 })).detail.fields).toEqual({ at: "time.past" });
  expect((await call("POST", { ...tonight, group: "Nothing" })).code).toBe("group.unknown");
  expect((await call("POST", { ...tonight, node: "nowhere" })).code).toBe("node.unknown");
  expect(await call("GET")).toEqual([]);
});

it("a move is scheduled once, and is skipped and reported when its time is long over", async () => {
  const { id } = await call("POST", tonight);
  expect((await call("POST", tonight)).code).toBe("scheduled-move.same-time");
  const { prisma } = tested.parts.database;
  await prisma.scheduledMove.update({ where: { id }, data: { at: new Date(Date.now() - 16 * 60_000) } });
  await expect
    .poll(
      () =>
        tested.parts.clusters.state(clusterId)?.attention.find(({ kind }) => kind === "schedule-failed")
          ?.causes[0]?.code,
      { timeout: 20_000 },
    )
    .toBe("schedule.late");
  expect(await call("GET")).toMatchObject([{ state: "skipped", problem: { code: "schedule.late" } }]);
  expect(await prisma.operation.count({ where: { id } })).toBe(0);
}, 30_000);

it("an operation that somebody else gave the move's id does not pass for the move", async () => {
  const { id } = await call("POST", { ...tonight, at: tonight.at + 1 });
  const { prisma } = tested.parts.database;
  const times = { requestedAt: new Date(), startedAt: new Date(), endedAt: new Date() };
  const other = { type: "group.move", subject: "Web", requestedBy: "stranger", state: "succeeded" } as const;
  await prisma.operation.create({ data: { id, ...other, ...times, request: {}, steps: [] } });
  const at = new Date(Date.now() - 1000);
  await prisma.scheduledMove.update({ where: { id }, data: { at } });
  const parts = tested.parts.featureParts;
  for (const move of await readMoves(parts)) await followMove(parts, move);
  const move = await prisma.scheduledMove.findFirstOrThrow({ where: { at } });
  expect(move.state).toBe("planned");
  expect(move.id).not.toBe(id);
  expect(await dueMoves(parts, Date.now())).toMatchObject([
    { latestStart: at.getTime() + 15 * 60_000, waitsFor: { code: "scheduled-move.late" } },
  ]);
});

it("a group that would fail back at once cannot be scheduled to leave", () => {
  const definition = withFailback(shopDefinition(), "Web", { when: "at-once" });
  expect(moveObstacle(definition, { group: "Web", node: "beta" })?.code).toBe("scheduled-move.fails-back");
  expect(moveObstacle(definition, { group: "Web", node: "alpha" })).toBeNull();
});
