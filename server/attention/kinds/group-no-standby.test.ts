import { expect, it } from "vitest";
import { groupNoStandby } from "@/server/attention/kinds/group-no-standby";
import type { Situation } from "@/server/attention/situation";
import { alphaPaused, stateWhen } from "@/server/attention/testing/changed-reports";
import { sampleDefinition } from "@/server/clusters/sample-reports";

it("an application without a standby is named once, without its parts", () => {
  const state = stateWhen(alphaPaused);
  const namedWith = (parts: string[]) => {
    const cluster = {
      ...state,
      groups: { ...state.groups, Copies: { ...state.groups.Web, name: "Copies" } },
      applications: { Web: { ...state.applications.Web, groups: parts } },
    };
    const situation = { cluster, definition: sampleDefinition } as unknown as Situation;
    return groupNoStandby(situation).map(({ about }) => about.name);
  };
  expect(namedWith(["Web"])).toEqual(["Web", "Copies"]);
  expect(namedWith(["Web", "Copies"])).toEqual(["Web"]);
});
