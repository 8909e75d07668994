import { describe, expect, it } from "vitest";
import { parseCmap } from "@/agent/corosync/cmap";
import { readMembership } from "@/agent/corosync/membership";
import { parseQuorumTool } from "@/agent/corosync/quorum-tool";
import { viewEvents } from "@/agent/events/view-events";
import { recorded } from "@/agent/testing/files";
import type { ClusterView } from "@/protocol/cluster-view";
import { sampleView } from "@/server/clusters/sample-reports";

const DEVICE = ["quorum.device.model", "net"] as const;
const view = (quorum: string, stats = "cmap-stats"): ClusterView => ({
  ...sampleView(1),
  membership: readMembership(
    new Map([...parseCmap(recorded("corosync/cmap.txt")), ...(quorum === "quorumtool" ? [] : [DEVICE])]),
    parseCmap(recorded(`corosync/${stats}.txt`)),
    parseQuorumTool(recorded(`corosync/${quorum}.txt`)),
  ),
});
const kinds = (before: ClusterView, after: ClusterView) => viewEvents(before, after).map(({ kind }) => kind);

describe("what changed between two views", () => {
  it("reports that the witness votes, is lost, and votes again, but not that it was removed", () => {
    const [none, votes, lost] = [
      view("quorumtool"),
      view("quorumtool-witness"),
      view("quorumtool-witness-lost"),
    ];
    expect(kinds(none, votes)).toEqual(["witness-votes"]);
    expect(kinds(votes, lost)).toEqual(["witness-lost"]);
    expect(kinds(lost, votes)).toEqual(["witness-votes"]);
    expect(kinds(votes, none)).toEqual([]);
    expect(kinds(votes, votes)).toEqual([]);
  });

  it("reports a link that was lost and is back", () => {
    const [up, down] = [view("quorumtool"), view("quorumtool", "cmap-stats-link-down")];
    expect([kinds(up, down), kinds(down, up)]).toEqual([["link-down"], ["link-up"]]);
  });
});
