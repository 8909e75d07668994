import { describe, expect, it } from "vitest";
import { noFalseFailover, nothingLeftOver, operationsEnded } from "@/lab/torture/invariants/left-in-order";
import { calm, fault, life, off } from "@/lab/torture/invariants/testing/rounds";

describe("I8, I9, I10", () => {
  const ended = (state: string, problem: string | null = null) =>
    operationsEnded({ operations: [{ type: "group.move", state, problem }] });

  it("sees an operation that is stuck, or failed without a reason", () => {
    expect(ended("succeeded")).toEqual([]);
    expect(ended("failed", "busy")).toEqual([]);
    for (const state of ["accepted", "running", "unknown", "failed"]) expect(ended(state)).toHaveLength(1);
  });

  it("sees CIBs that differ, core dumps and memory of the dead", () => {
    const clean = { host: "alpha", cib: "1", coreDumps: [], deadIpc: [] };
    const left = (other: object) =>
      nothingLeftOver({ remains: [clean, { ...clean, host: "bravo", ...other }] });
    expect(left({})).toEqual([]);
    expect(left({ cib: "2" })).toHaveLength(1);
    expect(left({ coreDumps: ["/var/lib/pacemaker/cores/core"] })).toHaveLength(1);
    expect(left({ deadIpc: ["qb-1-2-3"] })).toHaveLength(1);
  });

  it("sees a failover that nothing gave reason to", () => {
    const switched = off("bravo", 1500);
    expect(noFalseFailover({ ...calm, faults: [fault("heartbeat-cable")] })).toEqual([]);
    expect(noFalseFailover({ ...calm, switched })).toHaveLength(1);
    expect(noFalseFailover({ ...calm, lives: [life("bravo", 2000, 6000)] })).toHaveLength(1);
    expect(noFalseFailover({ ...calm, faults: [fault("crash", { owned: false })], switched })).toEqual([]);
  });

  it("knows that two cables, wherever they are pulled, part the hosts where they leave no network", () => {
    const switched = off("alpha", 1500);
    const heartbeat = fault("heartbeat-cable");
    const clients = fault("client-cable", { host: "bravo", owned: false });
    expect(noFalseFailover({ ...calm, faults: [clients], switched })).toHaveLength(1);
    expect(noFalseFailover({ ...calm, faults: [heartbeat, clients], switched })).toEqual([]);
    const alike = [heartbeat, fault("flapping", { host: "bravo", owned: false })];
    expect(noFalseFailover({ ...calm, faults: alike, switched })).toHaveLength(1);
  });
});
