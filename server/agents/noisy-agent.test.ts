import { describe, expect, it } from "vitest";
import { agentRates, MESSAGE_VALUES_MAX } from "@/protocol/agent-limits";
import type { ClusterView } from "@/protocol/cluster-view";
import { failure } from "@/server/attention/testing/changed-reports";
import { sampleDefinition, sampleHost, sampleView } from "@/server/clusters/sample-reports";
import { keepPulsing, succeeded, takeTasks } from "@/server/testing/agent-under-test";
import { eventually } from "@/server/testing/console-under-test";
import { consoleWithAgents } from "@/server/testing/console-with-agents";

const many = <T>(count: number, make: (index: number) => T): T[] =>
  Array.from({ length: count }, (_, index) => make(index));
const mounts = (count: number) => many(count, (index) => ({ mountPoint: `/${index}`, size: 9, free: 9 }));
const event = { boot: "b", at: 1, kind: "other", node: null, resource: null, durationMs: null };

describe("an agent that sends much, or odd values", { timeout: 60_000 }, () => {
  const scene = consoleWithAgents();
  const { joinCluster, connectAgent } = scene;
  let count = 0;

  /** A new cluster whose node alpha is connected and up. */
  async function node() {
    const name = `Shop${++count}`;
    const cluster = { definition: { ...sampleDefinition, name }, hostPrefix: `${name}-` };
    const { clusterId, identities, servers } = await joinCluster(cluster);
    const socket = keepPulsing(await connectAgent(identities[0]));
    const ask = (message: string, payload: unknown) => socket.timeout(30_000).emitWithAck(message, payload);
    const view: ClusterView = { ...sampleView(1), clusterName: name };
    const state = () => scene.tested.parts.clusters.state(clusterId);
    const shows = (wanted: string) =>
      eventually(
        wanted,
        () => (state()?.nodes.alpha?.reason?.code ?? state()?.nodes.alpha?.state) === wanted,
        30,
      );
    await ask("report", { sequence: 1, host: sampleHost(1), view });
    await shows("up");
    /** Ends every task of this type with these fields. */
    const answers = (wanted: string, end: () => object) =>
      takeTasks(socket, ({ type }) => type === wanted && end());
    return { clusterId, serverId: servers[0] ?? "", socket, ask, view, state, shows, answers };
  }

  it("is believed with thousands of mounts, and unknown with the limit as the cause above that", async () => {
    const { serverId, socket, ask, state, shows, answers } = await node();
    const report = (size: number) => ({
      sequence: 2,
      host: { ...sampleHost(1), fileSystems: mounts(size) },
      view: null,
    });
    socket.emit("report", report(20_001));
    await shows("reason.agent-over-limit");
    expect(state()?.nodes.alpha).toMatchObject({
      state: "unknown",
      reason: { params: { place: "report.host.fileSystems", limit: 20_000 } },
    });
    expect(state()?.attention.map(({ phrase }) => phrase.code)).toContain("attention.agent-over-limit");
    answers("task.cancel", () => succeeded({ cancelled: true }));
    expect(await scene.tested.parts.hub.runTask(serverId, "task.cancel", { id: serverId })).toEqual({
      cancelled: true,
    });
    await ask("report", report(5000));
    await shows("up");
  });

  it("has its reports and events stored, with long texts cut and NUL replaced", async () => {
    const { clusterId, serverId, ask, view } = await node();
    const text = `a\0${"b".repeat(100_000)}`;
    const pacemaker = { ...view.pacemaker, failures: [failure("Address", "beta", text)] };
    await ask("report", { sequence: 2, host: null, view: { ...view, pacemaker } });
    await ask("events", { events: [{ ...event, sequence: 1, text }] });
    const recorded = await eventually("the failure is recorded", async () => {
      const path = `clusters/${clusterId}/state-at?at=${Date.now()}`;
      return (await scene.read(path)).state?.failures[0];
    });
    const stored = await scene.prisma.event.findFirst({ where: { serverId } });
    for (const kept of [recorded.reason, stored?.text]) expect(kept).toMatch(/^a\uFFFD.{2000,2046}$/);
  });

  it("loses no task's end to a long error output or to a result above a limit", async () => {
    const { serverId, ask, answers } = await node();
    const command = { command: "crm_mon", exitCode: 1, stderr: "e".repeat(100_000) };
    const ends = [
      { outcome: "failed", problem: { code: "command.failed", message: "", detail: { command } } },
      { outcome: "succeeded", result: { events: [{ kind: "reboot", at: 9e15 }] } },
    ];
    answers("fence-types.list", () => ends.shift() ?? {});
    const run = () =>
      scene.tested.parts.hub.runTask(serverId, "fence-types.list", {}).catch(({ problem }) => problem);
    expect((await run()).detail.command.stderr.length).toBeLessThan(20_000);
    expect(await run()).toMatchObject({
      code: "task.result-over-limit",
      params: { place: "task-end.result.events.at" },
    });
    expect(await ask("task-end", { taskId: serverId, outcome: "unheard-of" })).toEqual({});
  });

  it("stays believed while it answers with more large CIBs than its rate allows", async () => {
    const { serverId, answers } = await node();
    const { hub } = scene.tested.parts;
    const result = { xml: "x".repeat(8_000_000), epoch: "0.1.0", scores: [] };
    answers("allocation.read", () => succeeded(result));
    for (let read = 0; read < 3; read++) {
      expect((await hub.runTask(serverId, "allocation.read", {}, { isOperation: true })).xml).toHaveLength(
        8e6,
      );
      expect(hub.refusalOf(serverId)).toBeNull();
    }
  });

  it("is unknown while it exceeds its rate, loses no message, and is believed again afterwards", async () => {
    const [{ ask, shows }, other] = [await node(), await node()];
    const pulses = many(agentRates.messages.burst + 1000, () => ask("pulse", { at: 1, reportSequence: 1 }));
    await shows("reason.agent-too-fast");
    await other.shows("up");
    await Promise.all(pulses);
    await shows("up");
  });

  it("has a batch of events held back above their rate, then stored", async () => {
    const { serverId, ask } = await node();
    // Each counts four times.
    const batch = (first: number, size: number) => ({
      events: many(size, (index) => ({ ...event, sequence: first + index, text: "t".repeat(1880) })),
    });
    const flood = [...many(6, (index) => batch(index * 200, 200)), batch(1200, 90), batch(1290, 1)];
    const answers = flood.map((each) => ask("events", each));
    // A second batch that is not due stays with the agent.
    ask("events", batch(5000, 1)).catch(() => {});
    expect((await Promise.all(answers)).at(-1)).toEqual({ sequence: 1290 });
    const stored = () => scene.prisma.event.count({ where: { serverId } });
    expect(await stored()).toBe(1291);
    await ask("events", batch(5000, 1));
    expect(await stored()).toBe(1292);
  });

  it("loses its connection at a message with too many values", async () => {
    const { socket } = await node();
    socket.emit("report", new Array(MESSAGE_VALUES_MAX + 1).fill(0));
    await eventually("cut", () => !socket.connected);
  });

  it.each([
    ["throws", () => new Date(9e15).toISOString().length, "Invalid time value"],
    ["breaks the API's schema", () => -1, "attention.0.since"],
  ])("makes only its own cluster unknown if a conclusion %s", async (_, sinceOf, cause) => {
    const [broken, other] = [await node(), await node()];
    let isBroken = true;
    scene.tested.parts.clusters.addTroubles(({ cluster: { id, name } }) => {
      if (!isBroken || id !== broken.clusterId) return [];
      const phrase = { code: "", params: {}, fallback: "" };
      const about = { kind: "cluster", name } as const;
      return [
        { kind: "quorum-lost", level: "down", about, phrase, since: sinceOf(), causes: [], remedies: [] },
      ];
    });
    await broken.shows("reason.state-not-concluded");
    await other.ask("report", { sequence: 2, host: null, view: { ...other.view, engine: "stopped" } });
    await other.shows("reason.service-stopped");
    const { clusters } = await scene.state();
    const reason = { params: { cause: expect.stringContaining(cause) } };
    expect(clusters[broken.clusterId]).toMatchObject({
      state: "unknown",
      reason,
      groups: { Web: { state: "unknown", reason } },
      attention: [{ kind: "cluster-unknown", causes: [reason] }],
    });
    isBroken = false;
    await broken.shows("up");
  });
});
