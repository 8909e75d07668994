import { describe, expect, it } from "vitest";
import type { ClusterState } from "@/protocol/console-state";
import type { FenceDeviceState } from "@/protocol/group-state";
import { provenTest, wellState } from "@/server/clusters/sample-state";
import {
  checkDrift,
  checkFencingState,
  checkHeadStart,
  checkMembers,
  checkQuorum,
  checkResources,
  checkSurvives,
  checkTiming,
} from "@/server/operations/checks/cluster-findings";

const power = wellState().fencing.devices.Power as FenceDeviceState;
const node = (name: string, pause: { ms: number; at: number } | null = null) => ({
  name,
  state: "up",
  scheduling: { since: 1, pause },
});
const well = {
  epoch: "0.1.0",
  drift: null,
  revision: 3,
  seenBy: "alpha",
  survives: 1,
  verdicts: {},
  nodes: { alpha: node("alpha"), beta: node("beta") },
  networks: {},
  witness: null,
  attention: [],
  timing: { tokenMs: 300, consensusMs: 150, linkMode: "active", differs: [] },
  quorum: { quorate: true, votes: 2, expected: 2, needed: 1 },
  resources: { web: { name: "web", state: "online", failCounts: [] } },
  fencing: { enabled: true, devices: { Power: power }, history: [] },
} as unknown as ClusterState;
const withPower = (change: Partial<FenceDeviceState>) => ({
  fencing: { ...well.fencing, devices: { Power: { ...power, ...change } } },
});
const slowTest = {
  ...provenTest,
  answers: provenTest.answers.map((answer) => ({ ...answer, tookMs: 4000 })),
};
const all = [
  checkDrift,
  checkMembers,
  checkQuorum,
  checkResources,
  checkFencingState,
  checkHeadStart,
  checkTiming,
  checkSurvives,
];

describe("a validation of a cluster", () => {
  it("finds nothing where all is well", () => {
    expect(all.map((check) => check(well).state)).toEqual(all.map(() => "succeeded"));
  });

  it("reports nothing as good without a report", () => {
    const timing = { ...well.timing, tokenMs: null };
    const silent = { ...well, timing, epoch: null, seenBy: null, quorum: null, survives: null };
    const unheard = { ...silent, fencing: { ...well.fencing, enabled: null } } as unknown as ClusterState;
    for (const state of [null, unheard]) {
      expect(all.map((check) => check(state).state)).toEqual(all.map(() => "failed"));
    }
  });

  it.each<[string, (typeof all)[number], Partial<ClusterState>, string]>([
    ["drift", checkDrift, { drift: { since: 1, count: 2, changes: [] } }, "check.drift.differs"],
    [
      "a node away",
      checkMembers,
      { nodes: { b: { name: "b", state: "down" } } } as never,
      "check.members.away",
    ],
    [
      "no quorum",
      checkQuorum,
      { quorum: { quorate: false, votes: 1, expected: 3, needed: 2 } },
      "check.quorum.lost",
    ],
    [
      "a vote missing",
      checkQuorum,
      { quorum: { quorate: true, votes: 2, expected: 3, needed: 2 } },
      "check.quorum.some",
    ],
    ["fencing off", checkFencingState, { fencing: { ...well.fencing, enabled: false } }, "check.fencing.off"],
    ["a slow device", checkHeadStart, withPower({ test: slowTest }), "check.headstart.short"],
    ["no device", checkFencingState, { fencing: { ...well.fencing, devices: {} } }, "check.fencing.none"],
    [
      "a host that pauses",
      checkTiming,
      { nodes: { beta: node("beta", { ms: 412, at: 1 }) } } as never,
      "check.timing.pause",
    ],
    [
      "an agent that does not measure",
      checkTiming,
      { nodes: { b: { name: "b" } } } as never,
      "check.timing.not-measured",
    ],
    ["no failure to spare", checkSurvives, { survives: 0 }, "check.survives.none"],
  ])("tells of %s, why it matters and what to do", (_, check, change, code) => {
    const finding = check({ ...well, ...change });
    expect(finding.finding?.code).toBe(code);
    expect(finding.why && finding.remedy).toBeTruthy();
  });

  it("names a device that does not run, and resources that failed", () => {
    const broken = checkFencingState({ ...well, ...withPower({ state: "failed" }) });
    const answers = [{ from: "alpha", target: "beta", power: null, text: "no route", tookMs: null }];
    const asked = [
      { ...provenTest, current: false },
      { ...provenTest, answers },
      { ...provenTest, answers: [] },
    ];
    for (const test of [null, ...asked])
      expect(checkFencingState({ ...well, ...withPower({ test }) })).toMatchObject({
        state: "warning",
        finding: { code: "check.fencing.untested", params: { devices: "Power" } },
      });
    expect(broken.finding?.params).toEqual({ devices: "Power" });
    const failed = { web: { name: "web", state: "online", failCounts: [{}] } } as never;
    expect(checkResources({ ...well, resources: failed }).finding?.params).toEqual({ resources: "web" });
  });
});
