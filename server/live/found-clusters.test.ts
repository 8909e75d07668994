import { expect, test } from "vitest";
import { type ClusterTrace, clustersOf, traceOf } from "@/server/live/found-clusters";

const trace = (confDigest: string, nodeId: number | null, nodes: string | null): ClusterTrace => ({
  confDigest,
  nodeId,
  nodes,
});
const pair = "1 alpha,2 bravo";
/** The clusters as lists of servers. */
function clusters(servers: Record<string, ClusterTrace>): string[] {
  const members = new Map<string, string[]>();
  for (const [server, first] of clustersOf(Object.entries(servers)))
    members.set(first, [...(members.get(first) ?? []), server]);
  return [...members.values()].map((each) => each.join(" "));
}

test("servers with the same corosync.conf are one cluster, running or not", () => {
  const servers = {
    a: trace("one", 1, pair),
    b: trace("one", null, null),
    c: trace("two", 1, "1 charlie,2 delta"),
    d: trace("two", 2, "1 charlie,2 delta"),
  };
  expect(clusters(servers)).toEqual(["a b", "c d"]);
});

test("a comment in one node's file does not make it another cluster", () => {
  expect(clusters({ a: trace("one", 1, pair), b: trace("one, with a comment", 2, pair) })).toEqual(["a b"]);
});

test("two sites whose nodes have the same names and numbers are two clusters", () => {
  const servers = {
    a: trace("here", 1, pair),
    c: trace("there", 1, pair),
    d: trace("there", 2, pair),
    b: trace("here", 2, pair),
  };
  expect(clusters(servers)).toEqual(["a b", "c d"]);
  const copied = { a: trace("same", 1, pair), b: trace("same", 1, pair) };
  expect(clusters(copied)).toEqual(["a", "b"]);
});

test("stopped nodes with different files count as different clusters", () => {
  expect(clusters({ a: trace("one", null, null), b: trace("two", null, null) })).toEqual(["a", "b"]);
});

test("a server without a corosync.conf shows no cluster", () => {
  const view = { at: 0, clusterName: null, nodeName: "alpha", membership: null, pacemaker: null } as const;
  expect(traceOf({ ...view, engine: "none", confDigest: null })).toBeNull();
  expect(traceOf({ ...view, engine: "stopped", confDigest: "one" })).toEqual(trace("one", null, null));
});
