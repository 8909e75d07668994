import { expect, it } from "vitest";
import { parseCmap } from "@/agent/corosync/cmap";
import { readMembership } from "@/agent/corosync/membership";
import { parseQuorumTool } from "@/agent/corosync/quorum-tool";
import { recorded } from "@/agent/testing/files";

const quorum = parseQuorumTool(recorded("corosync/quorumtool.txt"));
const keys = parseCmap(recorded("corosync/cmap.txt"));
const connectedTo = (of: ReadonlyMap<string, string>, stats: ReadonlyMap<string, string>) =>
  readMembership(of, stats, quorum).links.map(({ peers }) => peers.map(({ connected }) => connected));

it("links over knet are connected if knet's own count says so", () => {
  expect(connectedTo(keys, parseCmap(recorded("corosync/cmap-stats.txt"))).flat()).not.toContain(false);
  expect(connectedTo(keys, new Map()).flat()).not.toContain(true);
});

it("over UDP, which counts nothing, who is a member is connected", () => {
  const overUdp = new Map(keys).set("totem.transport", "udpu");
  expect(connectedTo(overUdp, new Map()).flat()).not.toContain(false);
  const [peer] = readMembership(keys, new Map(), quorum).links[0]?.peers ?? [];
  overUdp.delete(`runtime.members.${peer?.nodeId}.status`);
  expect(connectedTo(overUdp, new Map()).flat()).toContain(false);
});

it("a removed link does not slow the others' pings, although Corosync keeps its values", () => {
  const { pingIntervalMs } = readMembership(keys, new Map(), quorum);
  expect(pingIntervalMs).toBeGreaterThan(0);
  const left = new Map(keys).set("runtime.config.totem.interface.7.knet_ping_interval", "9000");
  expect(readMembership(left, new Map(), quorum).pingIntervalMs).toBe(pingIntervalMs);
});
