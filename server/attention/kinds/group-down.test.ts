import { expect, it } from "vitest";
import { groupDown } from "@/server/attention/kinds/group-down";
import { isStopped, NOW, stateWhen } from "@/server/attention/testing/changed-reports";
import { sampleDefinition } from "@/server/clusters/sample-reports";

/** The item of Web, which has been stopped for a minute, while its application's disk is in this state. */
function whileDiskIs(state: string) {
  const stopped = stateWhen(isStopped("Address"));
  const cluster = {
    ...stopped,
    applications: { Web: { name: "Web", groups: ["Web", "Web-Copies"] } },
    groups: {
      Web: { ...stopped.groups.Web, since: NOW - 60_000 },
      "Web-Copies": { name: "Web-Copies", state: "unknown", resources: ["Web-Copy"] },
    },
    resources: { ...stopped.resources, "Web-Copy": { state } },
  };
  const [item] = groupDown({ cluster, definition: sampleDefinition, now: NOW } as never);
  return [item?.phrase.fallback, item?.remedies.map((remedy) => remedy.do)];
}

it("a group that waits for a starting part of its application has no repair buttons", () => {
  expect(whileDiskIs("online-pending")).toEqual([
    "Web is down. The cluster is starting Web-Copy for it.",
    [],
  ]);
  expect(whileDiskIs("online")).toEqual(["Web is down.", ["bring-online", "show-why"]]);
});
