import { expect, it } from "vitest";
import { OPERATIONS_AT_HAND } from "@/protocol/console-state";
import { consoleWithApprovals, fence } from "@/server/approvals/testing/approval-test";
import { storedOperation } from "@/server/http/testing/stored-operation";
import { suiteFolder } from "@/server/start/testing/test-folders";
import { ConsoleUnderTest } from "@/server/testing/console-under-test";

const data = suiteFolder();
const test = consoleWithApprovals(() => ConsoleUnderTest.start({ UNDERSTUDY_DATA: data }));

it("what waits for approval or acknowledgement outlives the console; what expired meanwhile is never done", async () => {
  await test.requireApproval();
  const switchOff = { type: "cluster.approval", on: false, reason: "Tried" };
  const [kept, late] = [await test.waits("ann", switchOff), await test.waits("ann", switchOff)];
  await test.expire(late);
  await test.asOwner("PUT", `clusters/${test.clusterId}/emergencies`, { dangers: ["fence-node"] });
  const emergency = (await test.ask("ann", fence())).body.id;
  const newer = Array.from({ length: OPERATIONS_AT_HAND }, () => storedOperation(new Date(Date.now() + 1)));
  await test.prisma.operation.createMany({ data: newer });
  await test.restart();

  const expired = await test.ended(late);
  expect([expired.state, expired.problem.code, expired.startedAt]).toEqual([
    "failed",
    "approval.expired",
    null,
  ]);
  const entry = (await test.audited()).find(({ operationId }) => operationId === late);
  expect(entry).toMatchObject({ user: "ann", outcome: "refused", problem: "approval.expired" });
  expect((await test.decide("admin", late, "approval")).body.code).toBe("approval.not-waiting");
  expect((await test.operation(kept)).state).toBe("waiting");
  expect((await test.decide("admin", kept, "approval")).status).toBe(200);
  expect((await test.ended(kept)).state).toBe("succeeded");

  const live = () => test.tested.parts.live.current;
  expect(live().clusters[test.clusterId]?.emergencies).toEqual(["fence-node"]);
  expect(live().operations[emergency]?.emergency?.reason).toBe("It hangs");
  await test.decide("admin", emergency, "acknowledgement");
  expect(live().operations[emergency]).toBeUndefined();
  expect((await test.operation(emergency)).acknowledgedBy).toBe("admin");
}, 60_000);
