import { describe, expect, it } from "vitest";
import { dataCopy } from "@/protocol/application";
import type { ClusterState } from "@/protocol/console-state";
import {
  alphaPaused,
  betaLost,
  type Change,
  failure,
  NOW,
  nothing,
  stateWhen,
} from "@/server/attention/testing/changed-reports";
import { sampleResource } from "@/server/clusters/sample-reports";

const beingFenced: Change = betaLost(true);
const fenced =
  (address: Partial<ReturnType<typeof sampleResource>>, more: Change = nothing): Change =>
  (reported, server) => {
    betaLost(false)(reported, server);
    reported.pacemaker.resources[0] = { ...sampleResource("Address", null), ...address };
    more(reported, server);
  };
const stopped = fenced({});
const starting = fenced({ ...sampleResource("Address", "alpha"), role: "starting" });
const started = fenced(sampleResource("Address", "alpha"));

/** The rows after a healthy cluster has gone through these states, each at its second. */
function rowsAfter(...changes: [second: number, change: Change][]) {
  let previous: ClusterState = stateWhen(nothing);
  for (const [second, change] of changes) {
    const now = NOW + second * 1000;
    const heardNow: Change = (reported, server) => {
      reported.report.heardAt = now;
      change(reported, server);
    };
    previous = stateWhen(heardNow, { previous, now });
  }
  return previous.attention.filter(({ causedBy }) => !causedBy);
}
const stepsAfter = (...changes: Parameters<typeof rowsAfter>) =>
  rowsAfter(...changes).map(({ steps }) => steps?.map(({ state, phrase }) => `${state}: ${phrase.fallback}`));
const idsAfter = (...changes: Parameters<typeof rowsAfter>) => rowsAfter(...changes).map(({ id }) => id);

describe("a failover that is under way", () => {
  it("is one row with its steps, and without buttons", () => {
    expect(stepsAfter([1, beingFenced])).toEqual([["running: Fence beta", "waiting: Start Web"]]);
    expect(stepsAfter([1, beingFenced], [5, stopped], [15, stopped])).toEqual([
      ["done: Fence beta", "waiting: Start Web"],
    ]);
    expect(stepsAfter([1, beingFenced], [5, starting], [30, starting])).toEqual([
      ["done: Fence beta", "running: Start Web (Address)"],
    ]);
    expect(rowsAfter([1, beingFenced], [5, stopped], [15, stopped])).toMatchObject([
      { id: "failing-over:beta", since: NOW + 1000, remedies: [] },
    ]);
  });

  it("is shown even if the fencing was too quick to be seen", () => {
    expect(idsAfter([1, stopped], [6, stopped])).toEqual(["failing-over:beta"]);
  });

  it("ends when its applications run, and leaves the node that is down", () => {
    expect(idsAfter([1, beingFenced], [5, starting], [6, started])).toEqual(["node-down:beta"]);
  });

  it("gives way to the repair buttons when a step stalls", () => {
    expect(idsAfter([1, beingFenced], [21, beingFenced])).toEqual(["node-not-fenced:beta"]);
    expect(idsAfter([1, beingFenced], [5, stopped], [25, stopped])).toEqual([
      "group-down:Web",
      "node-down:beta",
    ]);
    expect(idsAfter([1, beingFenced], [5, starting], [35, starting])).toEqual([
      "group-stuck:Web",
      "node-down:beta",
    ]);
  });

  it("gives way when a start fails, but not for a failure from before", () => {
    const failedAt = (at: number) =>
      fenced({}, ({ pacemaker }) => {
        pacemaker.failures = [{ ...failure("Address", "alpha", "no such interface"), at }];
      });
    expect(idsAfter([1, beingFenced], [5, failedAt(NOW + 4000)], [9, failedAt(NOW + 4000)])[0]).toBe(
      "group-down:Web",
    );
    expect(idsAfter([1, beingFenced], [5, failedAt(1)], [9, failedAt(1)])).toEqual(["failing-over:beta"]);
  });

  it("is shown for a standby that is behind only if the cluster would use it", () => {
    const idsIf = (facts: { mayTakeOver?: true }) => {
      const previous = stateWhen(nothing);
      const copies = [dataCopy({ place: "alpha", standing: "behind", isPresent: true, ...facts })];
      Object.assign(previous.applications.Web ?? {}, { dataSets: [{ places: "nodes", copies }] });
      return stateWhen(beingFenced, { previous, now: NOW }).attention.map(({ id }) => id);
    };
    expect(idsIf({ mayTakeOver: true })).toContain("failing-over:beta");
    expect(idsIf({})).not.toContain("failing-over:beta");
  });

  it("is not shown where no node can take over", () => {
    const drained = fenced({}, alphaPaused);
    expect(idsAfter([1, drained], [5, drained])).not.toContain("failing-over:beta");
  });
});
