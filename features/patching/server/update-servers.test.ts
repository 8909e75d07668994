import { expect, onTestFinished, test, vi } from "vitest";
import { exampleState } from "@/components/console/testing/example-state";
import type { RestartReason } from "@/features/patching/protocol";
import { updateServers } from "@/features/patching/server/update-servers";
import type { TaskInput, TaskType } from "@/protocol/agent-task";
import type { ClusterState } from "@/protocol/console-state";
import { problemError } from "@/protocol/phrase";
import type { ProblemError } from "@/protocol/problem";
import type { AgentHub } from "@/server/agents/agent-hub";
import type { StoredDefinition } from "@/server/operations/engine/definition-book";
import type { ExecutorParts } from "@/server/operations/engine/operation-kind";
import { OperationRun } from "@/server/operations/engine/operation-run";

const ID = "00000000-0000-4000-8000-000000000001";
const update = { name: "libc6", from: "1", to: "2", security: true };
interface Fate {
  updates?: number;
  restart?: RestartReason;
  refreshed?: boolean;
  fails?: TaskType;
  /** Corosync does not start after the restart. */
  staysDown?: true;
}

/** A cluster whose nodes do what they are told. `alpha` has the group Web. */
function scene(fates: Record<string, Fate>, until: number | null = null) {
  const [example] = Object.values(exampleState.clusters) as [ClusterState];
  const cluster = structuredClone(example);
  const done: string[] = [];
  const boots: Record<string, number> = {};
  const moveWeb = (node: string) => {
    for (const each of [cluster.groups.Web, cluster.resources["Web-Address"]])
      if (each) Object.assign(each, { owner: node, nodes: [node] });
  };
  const runTask = async (server: string, type: TaskType, input: unknown) => {
    const { updates = 1, restart = null, refreshed = true, fails, staysDown } = fates[server] ?? {};
    if (fails === type)
      throw problemError({ code: "patching.not-installed", params: { said: "No.", repair: "" } });
    if (type === "updates.list") return { refreshed, packages: Array(updates).fill(update), restart: null };
    if (type === "simulate") return { outcome: { "Web-Address": ["other"] }, actions: [], promoted: {} };
    if (type === "host.report")
      return { bootId: `${boots[server]}`, services: { pacemaker: { enabled: true } } };
    if (type === "node.standby") {
      const { node, on } = input as TaskInput<"node.standby">;
      done.push(`${on ? "drain" : "resume"} ${node}`);
      Object.assign(cluster.nodes[node] ?? {}, { state: on ? "paused" : "up" });
      cluster.state = "degraded";
      // Agents report the resumed node a moment later.
      if (!on) setTimeout(() => Object.assign(cluster, { state: "up" }), 20);
      if (on && cluster.groups.Web?.owner === node) moveWeb(node === "alpha" ? "bravo" : "alpha");
      return {};
    }
    done.push(`${type} ${server}`);
    if (type === "server.restart") boots[server] = (boots[server] ?? 0) + 1;
    if (type === "server.restart" && staysDown) Object.assign(cluster.nodes[server] ?? {}, { state: "down" });
    if (type === "group.move") moveWeb((input as TaskInput<"group.move">).node);
    return { restart };
  };
  const hub = { isConnected: () => true, runTask } as unknown as AgentHub;
  const run = new OperationRun(ID, "root", hub, () => {});
  const nodes = Object.keys(cluster.nodes).map((name) => ({ name, serverId: name }));
  const parts = {
    commandNode: async () => "bravo",
    stateOf: () => cluster,
    nodeState: (_: string, node: string) => cluster.nodes[node]?.state ?? null,
  } as unknown as ExecutorParts;
  const stored = {
    clusterId: cluster.id,
    definition: { name: "webpair", nodes, configuration: {} },
  } as unknown as StoredDefinition;
  return {
    done,
    run,
    cluster,
    update: () =>
      updateServers(run, parts, stored, { nodes, scope: "all", until }).then(
        () => null,
        (thrown: ProblemError) => thrown.problem.code,
      ),
  };
}

test("each node is drained, updated, restarted if necessary and gets its groups back before the next one", async () => {
  const { done, update: run, run: operation, cluster } = scene({ alpha: { restart: "kernel" }, bravo: {} });
  expect(await run()).toBeNull();
  expect(done).toEqual([
    ...["drain alpha", "updates.install alpha", "server.restart alpha", "resume alpha", "group.move bravo"],
    ...["drain bravo", "updates.install bravo", "resume bravo"],
  ]);
  expect(cluster.groups.Web?.owner).toBe("alpha");
  expect([...new Set(operation.steps.map(({ section }) => section))]).toEqual(["alpha", "bravo", null]);
  expect(operation.steps.at(-1)?.finding?.fallback).toBe("finished: alpha, bravo; not finished: –");
});

test("a node without updates is left alone", async () => {
  const { done, update: run } = scene({ alpha: { updates: 0 }, bravo: { updates: 0 } });
  expect(await run()).toBeNull();
  expect(done).toEqual([]);
});

test("the first problem ends it: that node stays drained, and the next one is not touched", async () => {
  const { done, update: run, run: operation, cluster } = scene({ alpha: { fails: "updates.install" } });
  expect(await run()).toBe("patching.not-installed");
  expect(done).toEqual(["drain alpha"]);
  expect(cluster.nodes.alpha?.state).toBe("paused");
  expect(operation.steps.filter(({ node }) => node === "bravo")).toMatchObject([{ state: "skipped" }]);
  expect(operation.steps.at(-1)).toMatchObject({ state: "warning", finding: { code: "patching.result" } });
});

test("a restarted server that does not join again stays drained, and the next one is not touched", async () => {
  const { done, update: run } = scene({ alpha: { restart: "kernel", staysDown: true } });
  let now = 0;
  const clock = vi.spyOn(performance, "now").mockImplementation(() => (now += 60_000));
  onTestFinished(() => clock.mockRestore());
  expect(await run()).toBe("patching.not-joined");
  expect(done).toEqual(["drain alpha", "updates.install alpha", "server.restart alpha"]);
});

test("a node whose groups do not come back is drained again", async () => {
  const { done, update: run, cluster } = scene({ bravo: { fails: "group.move" } });
  expect(await run()).toBe("patching.not-installed");
  expect(done).toEqual(["drain alpha", "updates.install alpha", "resume alpha", "drain alpha"]);
  expect(cluster.groups.Web?.owner).toBe("bravo");
});

test("no server is begun after the end of the scheduled time", async () => {
  const { done, update: run } = scene({}, Date.now());
  expect([await run(), done]).toEqual(["patching.window-over", []]);
});

test("nothing is installed while a package source is silent", async () => {
  const { done, update: run } = scene({ alpha: { refreshed: false } });
  expect([await run(), done]).toEqual(["patching.sources-silent", []]);
});

test("a cancelled update finishes the node it is at, and begins no other", async () => {
  const { done, update: run, run: operation } = scene({});
  const install = done.push.bind(done);
  done.push = (entry) => {
    if (entry.startsWith("updates.install")) operation.cancel("carol");
    return install(entry);
  };
  expect(await run()).toBe("cancelled.between-servers");
  expect(done.filter((entry) => entry.endsWith("bravo"))).toEqual(["group.move bravo"]);
});

test.each([
  ["is awaited for as long as it runs (L6)", null, null],
  ["that has failed is not", "No space left on device", "patching.stays-unhealthy"],
])("a database's copy %s", async (_, error, outcome) => {
  const { update: run, cluster } = scene({ bravo: { updates: 0 } });
  Object.assign(cluster, { databases: [{ copies: [{ report: { role: "rejoining", error } }] }] });
  let now = 0;
  const clock = vi.spyOn(performance, "now").mockImplementation(() => now);
  onTestFinished(() => clock.mockRestore());
  // Once the node is resumed, each look at the cluster takes an hour. The third finds it healthy.
  let [state, looks] = [cluster.state, 0];
  Object.defineProperty(cluster, "state", {
    set: () => {
      state = "degraded";
    },
    get: () => {
      if (state === "up") return state;
      now += 3600_000;
      return ++looks < 3 ? state : "up";
    },
  });
  expect(await run()).toBe(outcome);
});
