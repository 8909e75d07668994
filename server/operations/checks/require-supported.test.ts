import { expect, it } from "vitest";
import type { Definition } from "@/protocol/definition";
import { ALPHA, sampleDefinition, sampleHost } from "@/server/clusters/sample-reports";
import { wellState } from "@/server/clusters/sample-state";
import { requireConfWritable, requireEngineTakes } from "@/server/operations/checks/require-supported";
import type { ExecutorParts } from "@/server/operations/engine/operation-kind";
import type { OperationRun } from "@/server/operations/engine/operation-run";
import { addNode } from "@/server/operations/executors/add-node";
import { installEngine } from "@/server/operations/executors/create-cluster";
import { evictNode } from "@/server/operations/executors/evict-node";
import { replaceKey } from "@/server/operations/executors/replace-key";
import { putBack } from "@/server/operations/executors/settle-drift";
import { changeDefinition } from "@/server/operations/steps/change-definition";
import { partsWith, runWith } from "@/server/operations/testing/operation-scene";

function stateWith(corosync: string, pacemaker: string, names = ["alpha", "beta"]) {
  const state = wellState();
  for (const node of Object.values(state.nodes))
    if (names.includes(node.name)) node.engine = { corosync, pacemaker };
  return state;
}

const slower = (before: Definition): Definition => ({
  ...before,
  timing: { ...before.timing, tokenMs: 9000 },
});

it("the cluster's state has each node's versions", () => {
  const { corosync, pacemaker } = sampleHost(1).packages;
  expect(wellState().nodes.alpha?.engine).toEqual({ corosync, pacemaker });
});

it.each<[string, (run: OperationRun, request: never, parts: ExecutorParts) => Promise<unknown>]>([
  ["Add Node", addNode],
  ["Evict Node", evictNode],
  ["a new key", replaceKey],
  ["restoring corosync.conf", putBack],
  ["another timing", (run, _, parts) => changeDefinition(run, parts, ALPHA, "", slower)],
])("%s is refused on Corosync 2 before any agent is asked", async (_, execute) => {
  const state = { ...stateWith("2.4.6-1", "2.1.5-1"), drift: { changes: [{ element: "corosync.conf" }] } };
  const parts = partsWith(sampleDefinition, { stateOf: () => state });
  const run = runWith(() => Promise.reject(new Error("an agent was asked")));
  const request = { clusterId: ALPHA, node: "beta", confirmName: "beta" } as never;
  await expect(execute(run, request, parts)).rejects.toThrow("alpha has Corosync 2.4.6");
});

it("an old engine takes changes of the CIB, and its last node may leave", () => {
  const state = stateWith("3.1.2-2", "2.0.5-2", ["beta"]);
  expect(() => requireConfWritable(state)).toThrow("beta has Pacemaker 2.0.5");
  expect(() => requireConfWritable(state, "beta")).not.toThrow();
  const emptied = {
    ...sampleDefinition,
    configuration: { ...sampleDefinition.configuration, resources: [] },
  };
  expect(() => requireEngineTakes(sampleDefinition, emptied, state)).not.toThrow();
});

it("a new node is refused with an old engine or an older feature set than its cluster", async () => {
  const install = (pacemaker: string) =>
    installEngine(
      runWith(async () => ({ ...sampleHost(1), packages: { ...sampleHost(1).packages, pacemaker } })),
      { name: "charlie", serverId: ALPHA },
      stateWith("3.1.7-1", "2.1.6-1"),
    );
  await expect(install("2.0.5-2")).rejects.toThrow("its system has Pacemaker 2.0.5");
  await expect(install("2.1.5-1")).rejects.toThrow("would not let charlie join");
  await install("3.0.0-2");
});
