import { expect, it } from "vitest";
import { withoutNode } from "@/compiler/editing/edit-nodes";
import { fittedDelays } from "@/compiler/editing/fitted-delays";
import { definitionOfPlan } from "@/compiler/plan/definition-of-plan";
import { threeNodes } from "@/compiler/safety/testing/three-nodes";
import { clusterPlanSchema } from "@/protocol/cluster-plan";

function fitted(type: string, tookMs: number | null) {
  const fencing = { enabled: true, devices: [{ ...threeNodes.fencing.devices[0], type }] };
  const pair = withoutNode(definitionOfPlan(clusterPlanSchema.parse({ ...threeNodes, fencing })), "charlie");
  const answers = [{ from: "bravo", target: "alpha", power: "on" as const, text: "", tookMs }];
  return fittedDelays(pair, { Power: { answers } }).map(({ delay }) => delay);
}

it("a fast device keeps its two seconds, but skips them for a node that is off", () => {
  expect(fitted("fence_ipmilan", 150)).toEqual([{ node: "alpha", seconds: 2, milliseconds: 2000 }]);
});

it("a device that answers in four seconds gets six", () => {
  expect(fitted("fence_redfish", 4000)).toEqual([{ node: "alpha", seconds: 6 }]);
});

it.each([
  ["was not timed", "fence_ipmilan", null],
  ["is neither fast nor slow", "fence_ipmilan", 800],
  ["must unfence", "fence_scsi", 100],
  ["is a disk", "fence_sbd", 100],
])("the delay stays for a device that %s", (_, type, tookMs) => {
  expect(fitted(type, tookMs)).toEqual([]);
});
