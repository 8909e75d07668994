import { describe, expect, it, vi } from "vitest";
import { triedDefinition } from "@/compiler/editing/testing/bad-edits";
import { PROTOCOL_VERSION, welcome } from "@/protocol/agent-protocol";
import { Understanding } from "@/server/agents/understanding";
import { sampleHost, sampleView } from "@/server/clusters/sample-reports";
import { type Identity, keepPulsing, makeRequest } from "@/server/testing/agent-under-test";
import { eventually } from "@/server/testing/console-under-test";
import { consoleWithAgents } from "@/server/testing/console-with-agents";

const agentDigest = "a".repeat(64);
const [old, tooNew] = [PROTOCOL_VERSION - 1, PROTOCOL_VERSION + 1];
const whole = (sequence: number) => ({ sequence, host: sampleHost(1), view: sampleView(1) });

describe("an agent and a console of different protocols", { timeout: 30_000 }, () => {
  const { asOwner, state, joinServer, joinCluster, connectAgent } = consoleWithAgents({
    UNDERSTUDY_UPDATE_AGENTS: "off",
  });
  const serverOf = async ({ serverId }: Identity) => (await state()).servers[serverId];
  const comes = async (...agent: Parameters<typeof connectAgent>) =>
    keepPulsing(await connectAgent(...agent));
  const isReported = (identity: Identity, connection: string) =>
    eventually(connection, async () => (await serverOf(identity))?.connection === connection);

  it("is believed if it has the console's version", async () => {
    const identity = await joinServer("current");
    const socket = await comes(identity, { protocol: PROTOCOL_VERSION, agentVersion: "7", agentDigest });
    await socket.timeout(2000).emitWithAck("report", whole(1));
    expect(await serverOf(identity)).toMatchObject({ connection: "connected", reason: null });
  });

  it.each([
    ["too old", "reason.agent-too-old", old],
    ["too new", "reason.agent-too-new", tooNew],
  ])(
    "is refused by name where it is %s: nothing it reports is taken, and its node is unknown with that reason",
    async (_name, code, protocol) => {
      const { clusterId, identities } = await joinCluster({
        definition: { ...triedDefinition(), name: `Speaks${protocol}` },
        hostPrefix: `v${protocol}-`,
      });
      const identity = identities[0] as Identity;
      const socket = await comes(identity, { protocol, agentVersion: "7", agentDigest });
      for (const name of ["report", "events"] as const)
        await expect(
          socket.timeout(300).emitWithAck(name, name === "report" ? whole(1) : { events: [] }),
        ).rejects.toThrow();
      await isReported(identity, "not-understood");
      const server = await serverOf(identity);
      expect(server).toMatchObject({
        report: null,
        greeting: { protocol, agentVersion: "7", agentDigest },
        reason: { code, params: { node: server.hostname, protocol, understood: PROTOCOL_VERSION } },
      });
      const { clusters } = await state();
      const nodes = Object.values(clusters[clusterId].nodes) as { serverId: string }[];
      const node = nodes.find(({ serverId }) => serverId === identity.serverId);
      expect(node).toMatchObject({ state: "unknown", reason: { code }, agent: "not-understood" });
      // Who comes back in a version that is understood is believed at once.
      await comes(identity, { protocol: PROTOCOL_VERSION });
      await isReported(identity, "connected");
    },
  );

  it("get the accepted versions, whatever version they use", async () => {
    for (const protocol of [old, tooNew, PROTOCOL_VERSION]) {
      const told = vi.fn();
      const socket = await comes(await joinServer(`told-${protocol}`), { protocol }, (made) =>
        made.on("welcome", told),
      );
      await socket.timeout(2000).emitWithAck("pulse", { at: Date.now(), reportSequence: 0 });
      expect(told).toHaveBeenCalledWith(welcome);
    }
  });

  it("is given no tasks but those of an update; its certificate is renewed", async () => {
    const identity = await joinServer("outdated");
    const socket = await comes(identity, { protocol: old, agentDigest });
    const types = await asOwner("GET", `servers/${identity.serverId}/fence-types`);
    expect([types.status, types.body.code]).toEqual([503, "agent.not-understood"]);
    const { requestPem } = await makeRequest();
    expect(
      await socket.timeout(2000).emitWithAck("renew", { certificateRequest: requestPem }),
    ).toHaveProperty("certificate");
  });

  it("keeps its name while it is there: another server cannot join in its place", async () => {
    await comes(await joinServer("stays"), { protocol: tooNew });
    await expect(joinServer("stays")).rejects.toThrow("join.name-taken");
  });

  it("is not let in where it says what it speaks in a form that no version has", async () => {
    const identity = await joinServer("garbled");
    for (const protocol of ["1", -1, {}])
      await expect(connectAgent(identity, { protocol })).rejects.toThrow(/protocol/);
  });

  it("count as unknown after an unreadable report, until the next full report", async () => {
    const identity = await joinServer("in-another-form");
    const socket = await comes(identity, { protocol: PROTOCOL_VERSION });
    await socket.timeout(2000).emitWithAck("report", whole(1));
    socket.emit("report", { ...whole(2), mood: "good" });
    await isReported(identity, "not-understood");
    expect((await serverOf(identity)).reason.code).toBe("reason.agent-other-form");
    await socket.timeout(2000).emitWithAck("report", { ...whole(3), view: null });
    expect((await serverOf(identity)).connection).toBe("not-understood");
    await socket.timeout(2000).emitWithAck("report", { ...whole(4), host: null });
    await isReported(identity, "connected");
  });
});

describe("what is understood of an agent", () => {
  const speaks = (protocol: number) =>
    new Understanding("alpha", { protocol, agentVersion: null, agentDigest: null });

  it("is everything of its own version, and of others what no version changes", () => {
    for (const name of ["report", "events", "task-step"] as const) {
      expect(speaks(PROTOCOL_VERSION).takes(name)).toBe(true);
      expect([speaks(old).takes(name), speaks(tooNew).takes(name)]).toEqual([false, false]);
    }
    for (const name of ["hello", "pulse", "renew", "task-end"] as const)
      expect([speaks(old).takes(name), speaks(tooNew).takes(name)]).toEqual([true, true]);
  });

  it("is not in doubt for another message than a report that was lost", () => {
    const alpha = speaks(PROTOCOL_VERSION);
    alpha.missed("events");
    expect(alpha.refusal).toBeNull();
    alpha.missed("report");
    expect(alpha.refusal?.code).toBe("reason.agent-other-form");
  });
});
