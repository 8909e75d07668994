import { expect, it } from "vitest";
import { applyEdits } from "@/compiler/editing/apply-edit";
import { definitionOfPlan } from "@/compiler/plan/definition-of-plan";
import { threeNodes } from "@/compiler/safety/testing/three-nodes";
import { clusterPlanSchema } from "@/protocol/cluster-plan";
import type { RequestOf } from "@/protocol/operation";
import {
  definitionWithout,
  requireQuorumToAdd,
  requireQuorumToEvict,
} from "@/server/operations/checks/membership-checks";

it("L1: a witness does not excuse an eviction down to two nodes while a group starts before fencing", () => {
  const evict = (waits: boolean) => {
    const cluster = applyEdits(definitionOfPlan(clusterPlanSchema.parse(threeNodes)), [
      {
        type: "set-witness",
        witness: { serverId: "6f6f4a62-6a0c-4f0f-8b35-4f9a4b1f0009", address: "192.0.2.9" },
      },
      { type: "set-fencing-wait", group: "Web", waits },
    ]);
    return definitionWithout(cluster, { node: "charlie" } as RequestOf<"node.evict">, null);
  };
  expect(evict(true).nodes).toHaveLength(2);
  expect(() => evict(false)).toThrow(/Web starts before fencing/);
});

/** The nodes are named n0, n1 and so on. */
function clusterOf(states: string, { missingVotes = 0, witness = false } = {}) {
  const nodes = states.split(" ").map((state, index) => ({ name: `n${index}`, state }));
  const state = {
    quorum: { quorate: true, expected: nodes.length, votes: nodes.length - missingVotes },
    nodes: Object.fromEntries(nodes.map((node) => [node.name, node])),
  };
  return {
    add: () => requireQuorumToAdd({ nodes, witness } as never, state as never),
    evictFirst: () => requireQuorumToEvict({ nodes, witness } as never, "n0", state as never),
  };
}

it.each(["up down", "up down up", "up fencing up"])(
  "no node is added to %s, which would lose quorum",
  (states) => {
    expect(clusterOf(states).add).toThrow(/not running on n1\. The cluster would lose quorum/);
  },
);

it.each(["up", "up paused", "up joining up", "up down up up"])("a node may be added to %s", (states) => {
  expect(clusterOf(states).add).not.toThrow();
});

it.each(["up down up", "up down up up"])(
  "the first of %s is not evicted, because quorum needs its vote",
  (states) => {
    expect(clusterOf(states).evictFirst).toThrow(/not running on n1\./);
  },
);

it.each(["up up", "up up up", "down up up", "up down up up up"])(
  "the first of %s may be evicted",
  (states) => {
    expect(clusterOf(states).evictFirst).not.toThrow();
  },
);

it("a joining node does not count while a vote is missing (L3)", () => {
  expect(clusterOf("up joining", { missingVotes: 1 }).add).toThrow(/would lose quorum/);
});

it("with a witness, all nodes that stay must run", () => {
  const { add, evictFirst } = clusterOf("up down up up up", { witness: true });
  for (const change of [add, evictFirst]) expect(change).toThrow(/n1, so the witness could not return/);
  expect(clusterOf("down up up", { witness: true }).evictFirst).not.toThrow();
});
