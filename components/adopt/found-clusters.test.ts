import { expect, test } from "vitest";
import { foundClusters } from "@/components/adopt/found-clusters";
import { exampleState } from "@/components/console/testing/example-state";
import type { ConsoleState } from "@/protocol/console-state";
import { chosenServer } from "@/protocol/testing/chosen-server";

/** `cluster`: which cluster the console found on the server; null: none, or one that it manages. */
function stateWith(servers: [hostname: string, cluster: string | null, name: string | null][]): ConsoleState {
  const entries = servers.map(([hostname, cluster, name], index) => {
    const server = chosenServer(hostname, index, {});
    const existingCluster = { corosyncConf: cluster !== null, cib: cluster !== null, name };
    return {
      ...server,
      id: hostname,
      ...(cluster !== null && { foundCluster: cluster }),
      report: server.report && { ...server.report, existingCluster },
    };
  });
  return { ...exampleState, servers: Object.fromEntries(entries.map((server) => [server.id, server])) };
}
const listed = (state: ConsoleState) =>
  foundClusters(state).map(({ name, servers }) => [name, ...servers.map((server) => server.name)]);

test("servers are listed with the cluster that was found on them, others not at all", () => {
  const state = stateWith([
    ["bravo", "1", "shop"],
    ["alpha", "1", "shop"],
    ["charlie", null, null],
    ["echo", "2", "mail"],
  ]);
  expect(listed(state)).toEqual([
    ["mail", "echo"],
    ["shop", "alpha", "bravo"],
  ]);
});

test("two clusters with the same name, or without one, stay two", () => {
  const state = stateWith([
    ["delta", "2", "hacluster"],
    ["alpha", "1", "hacluster"],
    ["charlie", "2", "hacluster"],
    ["bravo", "1", "hacluster"],
    ["golf", "4", null],
    ["foxtrot", "3", null],
  ]);
  expect(listed(state)).toEqual([
    ["", "foxtrot"],
    ["", "golf"],
    ["hacluster", "alpha", "bravo"],
    ["hacluster", "charlie", "delta"],
  ]);
});
