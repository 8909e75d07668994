import { expect, it } from "vitest";
import { parseCmap } from "@/agent/corosync/cmap";
import { readMembership } from "@/agent/corosync/membership";
import { parseQuorumTool } from "@/agent/corosync/quorum-tool";
import { parseCrmMon } from "@/agent/pacemaker/crm-mon";
import { parseSimulation } from "@/agent/pacemaker/simulation";
import { recorded } from "@/agent/testing/files";

// What Debian 13's hosts answered: Pacemaker 3.0.0, Corosync 3.1.9.

it("crm_mon: nodes, a group, a promotable clone with its roles", () => {
  const view = parseCrmMon(recorded("pacemaker/crm-mon-3.0.xml"));
  expect(view).toMatchObject({ dc: "alpha", quorate: true, fencingEnabled: true, maintenance: false });
  expect(view.nodes.map(({ name, online }) => [name, online])).toEqual([
    ["alpha", true],
    ["bravo", true],
  ]);
  expect(view.resources).toContainEqual(
    expect.objectContaining({ name: "p_ip", group: "g.shop", active: true, nodes: ["alpha"] }),
  );
  const roles = view.resources.filter(({ name }) => name.startsWith("p_db")).map(({ role }) => role);
  expect(roles.sort()).toEqual(["promoted", "unpromoted"]);
});

it("crm_simulate: what happens when a node is lost", () => {
  const { outcome } = parseSimulation(recorded("pacemaker/simulate-node-down-3.0.xml"));
  expect(outcome.p_app).toEqual(["bravo"]);
});

it("corosync: membership and both links", () => {
  const quorum = parseQuorumTool(recorded("corosync/quorumtool-3.1.9.txt"));
  const keys = parseCmap(recorded("corosync/cmap-3.1.9.txt"));
  const view = readMembership(keys, parseCmap(recorded("corosync/cmap-stats-3.1.9.txt")), quorum);
  expect(view).toMatchObject({ nodeId: 1, quorate: true, totalVotes: 2, members: [1, 2], tokenMs: 1500 });
  expect(view.links.map(({ peers }) => peers[0]?.connected)).toEqual([true, true]);
});
