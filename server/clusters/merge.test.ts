import { describe, expect, it } from "vitest";
import type { ViewResource } from "@/protocol/cluster-view";
import { clusterSchema } from "@/protocol/console-state";
import { stateWhen, unplugged } from "@/server/attention/testing/changed-reports";
import { ALPHA, BETA, sampleReports, sampleResource } from "@/server/clusters/sample-reports";

import { merge, NOW, silence, viewOf, well, withoutBeta } from "@/server/clusters/testing/merged-reports";

const addressIn = (reports: ReturnType<typeof well>, server = ALPHA) =>
  viewOf(reports, server).pacemaker.resources[0] as ViewResource;

describe("mergeCluster", () => {
  it("shows a healthy cluster up, and answers what the contract says", () => {
    const state = merge(well());
    expect(clusterSchema.parse(state)).toEqual(state);
    expect(state).toMatchObject({ state: "up", seenBy: "alpha", survives: 1 });
    expect(state.groups.Web).toMatchObject({ state: "online", owner: "beta", addresses: ["192.0.2.30"] });
    expect(state.networks.Private).toMatchObject({ state: "up", carriesHeartbeat: true });
    expect(state.networks.Public).toMatchObject({ state: "up", carriesHeartbeat: true });
  });

  it("shows how a resource failed on each node that counts it, by the newest record of that node", () => {
    const reports = well();
    const { pacemaker } = viewOf(reports, ALPHA);
    const name = Object.keys(merge(well()).resources)[0] ?? "";
    const failed = { resource: name, exitCode: 1, exitText: "error", operation: "monitor" };
    pacemaker.failCounts = [
      { resource: name, node: "beta", count: 2, at: 20 },
      { resource: `${name}:1`, node: "alpha", count: 1_000_000, at: null },
    ];
    pacemaker.failures = [
      { ...failed, node: "beta", reason: "older", at: 10 },
      { ...failed, node: "beta", reason: "", operation: "start", at: 20 },
      { ...failed, node: "gamma", reason: "elsewhere", at: 30 },
    ];
    expect(merge(reports).resources[name]?.failCounts).toEqual([
      { node: "beta", count: 2, at: 20, last: { operation: "start", text: "error" } },
      { node: "alpha", count: 1_000_000, at: null, last: null },
    ]);
  });

  it("calls a failure that nothing acts on failed, although Pacemaker goes on calling it started", () => {
    const reports = well();
    const seen = addressIn(reports);
    seen.failureIgnored = true;
    const state = merge(reports);
    expect(state.resources.Address).toMatchObject({
      state: "failed",
      owner: "beta",
      reason: { code: "reason.failure-ignored" },
    });
    expect(state.groups.Web?.state).not.toBe("online");
  });

  it("believes an agent for as long as the pace of its pulses allows", () => {
    const agentAfter = (ms: number) => {
      const reports = well();
      Object.assign(reports[BETA] ?? {}, { heardAt: NOW - ms, silentAfterMs: 3500 });
      return merge(reports).nodes.beta?.agent;
    };
    expect([3500, 3501].map(agentAfter)).toEqual(["connected", "silent"]);
  });

  it("does not call a resource online whose process has ended, although Pacemaker still does", () => {
    const addressWith = (server: string, reason: "ended" | "no-process") => {
      const reports = well();
      viewOf(reports, server).pacemaker.watches = [
        { resource: "Address", pid: null, since: null, reason, pidFile: null },
      ];
      return merge(reports).resources.Address;
    };
    expect(addressWith(BETA, "ended")).toMatchObject({
      state: "offline-pending",
      reason: { code: "reason.process-ended" },
    });
    expect(addressWith(BETA, "no-process")?.state).toBe("online");
    expect(addressWith(ALPHA, "ended")?.state).toBe("online");
  });

  it("shows a group as pending once its stop is ordered, without calling a waiting resource stuck", () => {
    const reports = well();
    addressIn(reports).targetRole = "stopped";
    const state = merge(reports);
    const reason = { code: "reason.to-be-stopped", params: { resource: "Address" } };
    expect(state.groups.Web).toMatchObject({ state: "pending", owner: "beta", reason });
    expect(state.resources.Address).toMatchObject({ state: "online", reason });
  });

  it("calls what runs on two nodes at once failed, unless it is migrating", () => {
    const reports = well();
    const seen = addressIn(reports);
    seen.nodes = ["alpha", "beta"];
    const twice = merge(reports);
    expect(twice.resources.Address).toMatchObject({
      state: "failed",
      owner: null,
      reason: { code: "reason.on-several-nodes", params: { nodes: "alpha, beta" } },
    });
    expect(twice.groups.Web?.state).not.toBe("online");
    seen.role = "migrating";
    expect(merge(reports).resources.Address?.state).toBe("online-pending");
  });

  it("shows the watched process as its own node's agent reports it, and none for a silent agent", () => {
    const reports = well();
    const watch = { resource: "Address", pid: 12, since: NOW, reason: null, pidFile: "/run/a.pid" };
    viewOf(reports, BETA).pacemaker.watches = [watch];
    const { resource: _, ...shown } = watch;
    expect(merge(reports).resources.Address?.watches).toEqual([{ node: "beta", ...shown }]);
    silence(reports, BETA);
    expect(merge(reports).resources.Address?.watches).toEqual([]);
  });

  it("shows where a fence device is monitored, what it fences and the result of its test", () => {
    const test = { at: NOW, by: "root", answers: [], current: true };
    const { devices } = merge(well(), { fenceTests: {} }).fencing;
    expect(devices.Power).toMatchObject({
      state: "online",
      owner: "alpha",
      plugs: { alpha: "1", beta: "2" },
      test: null,
      delay: { node: "alpha", seconds: 2 },
    });
    expect(merge(well(), { fenceTests: { Power: test } }).fencing.devices.Power?.test).toEqual(test);
  });

  it("survives no failure while something that runs is left alone by Pacemaker", () => {
    const reports = well();
    const seen = addressIn(reports);
    seen.managed = false;
    expect(merge(reports).survives).toBe(0);
    seen.managed = true;
    expect(merge(reports).survives).toBe(1);
    const beta = viewOf(reports, ALPHA).pacemaker.nodes.find(({ name }) => name === "beta");
    if (beta) beta.maintenance = true;
    expect(merge(reports).survives).toBe(0);
  });

  it("says since when a cluster is in maintenance only where it saw that begin", () => {
    const maintained = well();
    viewOf(maintained, ALPHA).pacemaker.maintenance = true;
    expect(merge(maintained)).toMatchObject({ maintenance: true, maintenanceSince: null });
    const begun = merge(maintained, { previous: merge(well()) });
    expect(begun).toMatchObject({ maintenance: true, maintenanceSince: NOW });
    expect(merge(maintained, { previous: begun, now: NOW + 1 })).toMatchObject({ maintenanceSince: NOW });
    expect(merge(well(), { previous: begun, now: NOW + 1 })).toMatchObject({
      maintenance: false,
      maintenanceSince: null,
    });
  });

  it("counts a group as online since its move, also if no report showed it on the way", () => {
    const moved = well();
    for (const server of [ALPHA, BETA])
      viewOf(moved, server).pacemaker.resources[0] = sampleResource("Address", "alpha");
    const state = merge(moved, { previous: merge(well()) });
    expect([state.groups.Web?.since, state.resources.Address?.since]).toEqual([NOW, NOW]);
    expect(merge(moved, { previous: state, now: NOW + 1 }).groups.Web?.since).toBe(NOW);
  });

  it("says down of a node that a quorate peer sees offline, and moves its group", () => {
    const reports = well();
    silence(reports, BETA);
    withoutBeta(reports, { unclean: false });
    viewOf(reports, ALPHA).pacemaker.resources[0] = sampleResource("Address", "alpha");
    const state = merge(reports);
    expect(state).toMatchObject({ state: "degraded", survives: 0 });
    expect(state.nodes.beta?.state).toBe("down");
    expect(state.groups.Web).toMatchObject({ state: "online", owner: "alpha" });
  });

  it("does not call a group online whose owner is being fenced", () => {
    const reports = well();
    silence(reports, BETA);
    withoutBeta(reports, { unclean: true });
    const state = merge(reports);
    expect(state.nodes.beta?.state).toBe("fencing");
    expect(state.groups.Web?.state).toBe("unknown");
  });

  it("calls a healthy cluster up while an operation moves a group, and degraded if a group moves without one", () => {
    const before = merge(well());
    const reports = well();
    for (const server of [ALPHA, BETA])
      Object.assign(addressIn(reports, server), { ...sampleResource("Address", null), pending: "starting" });
    expect(merge(reports, { previous: before, changing: true }).state).toBe("up");
    expect(merge(reports, { previous: before, changing: false })).toMatchObject({
      state: "degraded",
      reason: { code: "reason.group-not-online", params: { group: "Web" } },
    });
  });

  it("shows both sides of a partition", () => {
    const reports = well();
    withoutBeta(reports, { unclean: false });
    viewOf(reports, BETA).membership.members = [2];
    expect(merge(reports)).toMatchObject({
      state: "partitioned",
      reason: { params: { one: "alpha", other: "beta" } },
    });
  });

  it("shows a cable that is out on one side, and does not blame the other side", () => {
    const state = stateWhen(unplugged);
    expect(state.interfaces["beta/Private"]).toMatchObject({
      state: "failed",
      reason: { code: "reason.no-carrier" },
    });
    expect(state.interfaces["alpha/Private"]?.state).toBe("up");
    expect(state.networks.Private).toMatchObject({ state: "down", carriesHeartbeat: false });
    expect(state.networks.Public?.carriesHeartbeat).toBe(true);
    expect(state.state).toBe("degraded");
  });

  it("distinguishes a drained node from a draining one", () => {
    const reports = well();
    const { pacemaker } = viewOf(reports, ALPHA);
    const beta = pacemaker.nodes[1];
    if (beta) beta.standby = true;
    expect(merge(reports).nodes.beta?.state).toBe("draining");
    pacemaker.resources[0] = sampleResource("Address", "alpha");
    expect(merge(reports).nodes.beta).toMatchObject({ state: "paused", reason: { code: "reason.drained" } });
  });

  it("keeps since while a state lasts, and renews it when it changes", () => {
    const first = merge(well());
    expect(first.since).toBeNull();
    const reports = sampleReports(NOW + 100);
    expect(merge(reports, { previous: first, now: NOW + 100 }).nodes.beta?.since).toBeNull();
    const changed = merge({}, { previous: first, now: NOW + 200 });
    expect(changed.nodes.beta).toMatchObject({ state: "unknown", since: NOW + 200 });
    expect(merge({}, { previous: changed, now: NOW + 900 }).nodes.beta?.since).toBe(NOW + 200);
  });
});
