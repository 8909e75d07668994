import { expect, it } from "vitest";
import { replaceSections } from "@/agent/pacemaker/replace-sections";
import { compile } from "@/compiler/compile";
import { applyEdits } from "@/compiler/editing/apply-edit";
import { shopDefinition } from "@/compiler/editing/testing/shop-definition";
import { failuresWithRoom, groupsWithoutRoom, priorityConflicts } from "@/features/planning/compiler/room";
import type { Edit } from "@/protocol/edit";

const capacity = (node: string, memoryMib: number): Edit => ({
  type: "set-capacity",
  node,
  capacity: { memoryMib, cpuPercent: 200 },
});
const needs = (group: string, priority: number, memoryMib: number): Edit => ({
  type: "set-priority",
  group,
  priority,
  needs: { memoryMib, cpuPercent: 0 },
});
const planned = applyEdits(shopDefinition(), [
  capacity("alpha", 8000),
  capacity("beta", 4000),
  needs("Base", 1, 3000),
  needs("Alone", 2, 3000),
]);

it("the smaller node has room only for the more important group", () => {
  expect(groupsWithoutRoom(planned, ["alpha"])).toEqual([]);
  expect(groupsWithoutRoom(planned, ["beta"])).toEqual(["Base"]);
  expect(failuresWithRoom(planned, ["alpha", "beta"])).toBe(0);
  expect(failuresWithRoom(applyEdits(planned, [capacity("beta", 6000)]), ["alpha", "beta"])).toBe(1);
});

it("depending on a less important group is a contradiction", () => {
  expect(priorityConflicts(planned)).toMatchObject([{ params: { group: "Alone", other: "Base" } }]);
});

it("needs of another tool are not activated", () => {
  const xml =
    '<primitive id="Guest" class="ocf" provider="heartbeat" type="Dummy"><utilization id="u"><nvpair id="c" name="cpu" value="2"/></utilization></primitive>';
  expect(() =>
    applyEdits(shopDefinition(), [
      { type: "set-element", section: "resources", id: null, xml },
      capacity("alpha", 8000),
      needs("Web", 1, 1),
    ]),
  ).toThrow("Guest has the utilization attribute cpu");
});

it("a new node gets the smallest capacity, and going back removes only the capacities", () => {
  const live =
    '<cib><configuration><crm_config/><nodes><node id="3" uname="new"><utilization id="theirs"/></node></nodes></configuration></cib>';
  const written = replaceSections(live, compile(planned, "masked").configuration);
  expect(written).toContain('id="capacity.3.memory-mib" name="memory-mib" value="4000"');
  const reverted = replaceSections(written, compile(shopDefinition(), "masked").configuration);
  expect(reverted).not.toContain("memory-mib");
  expect(reverted).toContain('<utilization id="theirs"/>');
});
