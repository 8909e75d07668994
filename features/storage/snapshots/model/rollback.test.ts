import { expect, it } from "vitest";
import { unfinishedRollback } from "@/features/storage/snapshots/model/rollback";

const rollback = { snapshot: "monday", percent: 40, isRunning: false };
const alpha = { node: "alpha", rollback, snapshots: [{ name: "monday", at: 1, state: "usable" }] };
const bravo = { node: "bravo", rollback, snapshots: [] };
const find = (state: string, ...stores: object[]) =>
  unfinishedRollback(
    { snapshotDisks: [{ resource: "Files", stores }], resources: { Files: { state } } } as never,
    "Files",
  );

it("a half-restored disk is finished on the node that has its snapshot", () => {
  expect(find("offline", bravo, alpha)).toMatchObject({ percent: 40, source: { node: "alpha" } });
});

it("it is still shown as half restored while that node is away (L3)", () => {
  expect(find("failed", bravo)).toMatchObject({ source: null });
});

it("the record on a disconnected copy offers no second rollback of a disk that is whole", () => {
  expect(find("offline", bravo, { ...alpha, rollback: undefined })).toBeNull();
  expect(find("online", alpha)).toBeNull();
});
