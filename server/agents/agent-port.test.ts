import { randomUUID } from "node:crypto";
import type { Socket } from "socket.io-client";
import { describe, expect, it } from "vitest";
import { issueAgentCertificate, makeAuthority } from "@/server/identity/certificates";
import { failed, joinAs, makeRequest, succeeded, takeTasks } from "@/server/testing/agent-under-test";
import { eventually } from "@/server/testing/console-under-test";
import { consoleWithAgents } from "@/server/testing/console-with-agents";

describe("the port for agents", () => {
  const scene = consoleWithAgents();
  const { asOwner, state, joinSecret, joinWith, joinServer, connectAgent } = scene;
  const servers = async () => (await state()).servers;

  it("keeps the secret of a token out of the database and of every list", async () => {
    const { secret } = await joinSecret();
    const rows = JSON.stringify(await scene.prisma.joinToken.findMany());
    const listed = JSON.stringify(await scene.read("join-tokens"));
    expect(rows).not.toContain(secret);
    expect(listed).not.toContain(secret);
  });

  it("refuses a socket without a certificate, with another CA's, and with one we issued but never recorded", async () => {
    const known = await joinServer("known");
    const { keyPem, requestPem } = await makeRequest();
    const impostor = await issueAgentCertificate(await makeAuthority(), requestPem, known.serverId);
    const unrecorded = (await scene.tested.parts.authority.issue(requestPem, known.serverId)).certificatePem;
    await expect(connectAgent({})).rejects.toThrow();
    await expect(connectAgent({ keyPem, certificatePem: impostor })).rejects.toThrow();
    await expect(connectAgent({ keyPem, certificatePem: unrecorded })).rejects.toThrow();
  });

  it("is verified by its CA, so an agent does not talk to an impostor console", async () => {
    const other = (await makeAuthority()).certificatePem;
    await expect(joinAs(scene.tested.agentPort, other, "A".repeat(43), "victim")).rejects.toThrow(
      /certificate|signature/i,
    );
  });

  it("lives through malformed messages and still hears right ones", async () => {
    const socket = await connectAgent(await joinServer("noisy"));
    for (const name of ["hello", "pulse", "report", "events", "task-step", "task-end", "nonsense"]) {
      socket.emit(name);
      socket.emit(name, null, 7, "x");
      socket.emit(name, { unknown: Buffer.alloc(10) }, "not a function");
    }
    socket.io.engine.write("42/agent,[not json");
    const again = await connectAgent(await joinServer("calm"));
    const ack = await again.timeout(2000).emitWithAck("pulse", { at: Date.now(), reportSequence: 0 });
    expect(ack.now).toBeGreaterThan(0);
  });

  it("shows an agent connected, then silent within three seconds of its last word, though its connection stands", async () => {
    const identity = await joinServer("quiet");
    const socket = await connectAgent(identity);
    await socket.emitWithAck("pulse", { at: Date.now(), reportSequence: 0 });
    const heard = Date.now();
    await eventually(
      "connected",
      async () => (await servers())[identity.serverId]?.connection === "connected",
    );
    await eventually("silent", async () => (await servers())[identity.serverId]?.connection === "silent", 4);
    expect(Date.now() - heard).toBeGreaterThan(2300);
    expect(Date.now() - heard).toBeLessThan(3000);
    expect(socket.connected).toBe(true);
  });

  it("keeps the newest of two connections of one server", async () => {
    const identity = await joinServer("twice");
    const first = await connectAgent(identity);
    const second = await connectAgent(identity);
    await eventually("first cut", () => !first.connected);
    expect(second.connected).toBe(true);
  });

  describe("tasks", () => {
    const nextTaskId = (socket: Socket) =>
      new Promise<string>((resolve) => takeTasks(socket, ({ id }) => resolve(id)));
    const listFenceTypes = (serverId: string) => asOwner("GET", `servers/${serverId}/fence-types`);

    it("completes a task whose agent reconnected before it ended it", async () => {
      const identity = await joinServer("wanderer");
      const first = await connectAgent(identity);
      const taken = nextTaskId(first);
      const answer = listFenceTypes(identity.serverId);
      const taskId = await taken;
      first.close();
      const second = await connectAgent(identity);
      second.emit("task-end", { taskId, ...succeeded({ types: [] }) });
      expect((await answer).body).toEqual({ types: [] });
    });

    it("gives a task up once another process of the agent is heard: it goes on with nothing of the one before", async () => {
      const identity = await joinServer("restarted");
      const hello = () => ({
        hostname: "restarted",
        agentVersion: "0",
        bootId: "same",
        instance: randomUUID(),
      });
      const first = await connectAgent(identity);
      await first.emitWithAck("hello", hello());
      const taken = nextTaskId(first);
      const lost = listFenceTypes(identity.serverId);
      await taken;
      first.close();
      const second = await connectAgent(identity);
      const takenAgain = nextTaskId(second);
      const fresh = listFenceTypes(identity.serverId);
      const taskId = await takenAgain;
      await second.emitWithAck("hello", hello());
      expect((await lost).body.code).toBe("agent.lost");
      // What was asked of the new process before it said hello is still its own.
      second.emit("task-end", { taskId, ...succeeded({ types: [] }) });
      expect((await fresh).body).toEqual({ types: [] });
    });

    it("passes on the agent's own problem, and refuses a result of another form", async () => {
      const identity = await joinServer("failing");
      const socket = await connectAgent(identity);
      const ends = [failed("fence-types.unreadable"), succeeded({ types: "all" })];
      takeTasks(socket, () => ends.shift());
      expect((await listFenceTypes(identity.serverId)).body.code).toBe("fence-types.unreadable");
      expect((await listFenceTypes(identity.serverId)).body.code).toBe("task.malformed-result");
    });

    it("does not take another agent's end for a task", async () => {
      const [asked, meddler] = [await joinServer("asked"), await joinServer("meddler")];
      const socket = await connectAgent(asked);
      const other = await connectAgent(meddler);
      const taken = nextTaskId(socket);
      const answer = listFenceTypes(asked.serverId);
      const taskId = await taken;
      await other.emitWithAck("task-end", { taskId, ...succeeded({ types: ["fence_forged"] }) });
      socket.emit("task-end", { taskId, ...succeeded({ types: ["fence_true"] }) });
      expect((await answer).body).toEqual({ types: ["fence_true"] });
    });

    it("says at once that an agent is not connected", async () => {
      const identity = await joinServer("absent");
      const { status, body } = await listFenceTypes(identity.serverId);
      expect([status, body.code]).toEqual([503, "agent.not-connected"]);
    });
  });

  it("joins a silent server again under its name and refuses its old certificate; a heard one is not replaced", async () => {
    const first = await joinServer("again");
    const socket = await connectAgent(first);
    await expect(joinServer("again")).rejects.toThrow("join.name-taken");
    // Who has no line learns nothing of it.
    const guessed = joinWith("A".repeat(43), "again");
    await expect(guessed).rejects.toThrow("join.token-unknown");
    socket.close();
    const second = await eventually("joined again", () => joinServer("again").catch(() => null));
    expect(second.serverId).toBe(first.serverId);
    await expect(connectAgent(first)).rejects.toThrow();
    (await connectAgent(second)).close();
  });

  it("cuts a forgotten server and refuses it from then on", async () => {
    const identity = await joinServer("forgotten");
    const socket = await connectAgent(identity);
    expect((await asOwner("DELETE", `servers/${identity.serverId}`, {})).status).toBe(200);
    await eventually("cut", () => !socket.connected);
    await expect(connectAgent(identity)).rejects.toThrow();
    expect((await servers())[identity.serverId]).toBeUndefined();
  });
});
