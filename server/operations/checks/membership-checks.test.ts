import { expect, it } from "vitest";
import { applyEdits } from "@/compiler/editing/apply-edit";
import { definitionOfPlan } from "@/compiler/plan/definition-of-plan";
import { threeNodes } from "@/compiler/safety/testing/three-nodes";
import { clusterPlanSchema } from "@/protocol/cluster-plan";
import type { RequestOf } from "@/protocol/operation";
import { definitionWithout } from "@/server/operations/checks/membership-checks";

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
