import { expect, it } from "vitest";
import { collectEvidence } from "@/server/clusters/evidence";
import { resourceState } from "@/server/clusters/resource-state";
import { ALPHA, BETA, sampleDefinition } from "@/server/clusters/sample-reports";
import { merge, NOW, silence, viewOf, well, withoutBeta } from "@/server/clusters/testing/merged-reports";

function addressOn(nodes: string[], startsBeforeFencing: boolean) {
  const reports = well();
  silence(reports, BETA);
  withoutBeta(reports, { unclean: true });
  for (const resource of viewOf(reports, ALPHA).pacemaker.resources) resource.nodes = nodes;
  const evidence = collectEvidence(sampleDefinition, reports, NOW, false);
  return resourceState("Address", evidence, { online: true, dependsOn: [], startsBeforeFencing });
}

it("a resource that started before fencing is online on its new node, and says that it may run twice", () => {
  expect(addressOn(["beta", "alpha"], true)).toMatchObject({
    state: "online",
    owner: "alpha",
    reason: { code: "reason.maybe-twice", params: { node: "beta" } },
  });
});

it("until it has started there, it is unknown", () => {
  expect(addressOn(["beta"], true).state).toBe("unknown");
});

it("any other resource on two nodes has failed", () => {
  expect(addressOn(["alpha", "beta"], false).state).toBe("failed");
});

it("a starting node is not shown as joining while the node that could be fencing it is silent", () => {
  const reports = well();
  Object.assign(viewOf(reports, ALPHA).view, { engine: "starting", pacemaker: null });
  expect(merge(reports).nodes.alpha?.state).toBe("joining");
  silence(reports, BETA);
  expect(merge(reports).nodes.alpha).toMatchObject({
    state: "unknown",
    reason: { code: "reason.starting-unseen" },
  });
});

it("in a partition, fencing that failed on the other side is in the history, once", () => {
  const reports = well();
  withoutBeta(reports, { unclean: true });
  const failed = (at: number) => ({
    action: "reboot",
    target: "alpha",
    client: null,
    delegate: null,
    status: "failed" as const,
    reason: "",
    at,
  });
  viewOf(reports, ALPHA).pacemaker.fencing = [failed(1000)];
  viewOf(reports, BETA).pacemaker.fencing = [failed(2000), failed(1000)];
  expect(merge(reports)).toMatchObject({
    seenBy: "alpha",
    fencing: { history: [failed(2000), failed(1000)] },
  });
});

it("a fence device that ran on the lost node is online where it was started to fence that node", () => {
  const reports = well();
  silence(reports, BETA);
  withoutBeta(reports, { unclean: true });
  for (const resource of viewOf(reports, ALPHA).pacemaker.resources) resource.nodes = ["alpha", "beta"];
  expect(merge(reports).fencing.devices.Power).toMatchObject({ state: "online", owner: "alpha" });
});

it("while two nodes try to fence each other, neither is shown as up", () => {
  const reports = well();
  for (const [server, nodeId, target] of [
    [ALPHA, 1, "beta"],
    [BETA, 2, "alpha"],
  ] as const) {
    const { membership, pacemaker } = viewOf(reports, server);
    membership.members = [nodeId];
    pacemaker.fencing = [
      { action: "reboot", target, client: null, delegate: null, status: "pending", at: null, reason: null },
    ];
  }
  expect(merge(reports).nodes).toMatchObject({
    alpha: { state: "unknown", reason: { code: "reason.being-fenced", params: { by: "beta" } } },
    beta: { state: "fencing" },
  });
});
