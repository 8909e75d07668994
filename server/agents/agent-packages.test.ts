import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { request } from "node:https";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import type { AgentPackage } from "@/protocol/agent-package";
import { PROTOCOL_VERSION } from "@/protocol/agent-protocol";
import { sampleHost } from "@/server/clusters/sample-reports";
import { failed, keepPulsing, takeTasks } from "@/server/testing/agent-under-test";
import { eventually } from "@/server/testing/console-under-test";
import { consoleWithAgents } from "@/server/testing/console-with-agents";

const [OLD, NEW] = ["a".repeat(64), "b".repeat(64)];
const folder = await mkdtemp(join(tmpdir(), "understudy-handed-out-"));

describe("the agent that a console hands out", () => {
  const scene = consoleWithAgents({ UNDERSTUDY_AGENT_FOLDER: folder, UNDERSTUDY_UPDATE_AGENTS: "off" });
  const { state, operate, joinServer, joinCluster, connectAgent } = scene;
  afterAll(() => rm(folder, { recursive: true }));

  const fetched = (path = "/agent.deb") =>
    new Promise<{ status: number; body: string }>((resolve, reject) => {
      const options = { port: scene.tested.agentPort, path, rejectUnauthorized: false, agent: false };
      request({ host: "127.0.0.1", ...options }, async (answer) => {
        let body = "";
        for await (const part of answer) body += part;
        resolve({ status: answer.statusCode ?? 0, body });
      })
        .once("error", reject)
        .end();
    });

  it("is none where none was built, and that is said", async () => {
    expect(JSON.parse((await fetched()).body)).toMatchObject({ code: "agent.not-built" });
    expect((await state()).agent).toBeNull();
  });

  it("is the one in its folder now, and its version is published", async () => {
    await writeFile(join(folder, "understudy-agent.deb"), "a package");
    const is: AgentPackage = { version: "7", digest: NEW, packageDigest: OLD, packageBytes: 9 };
    await writeFile(join(folder, "understudy-agent.json"), JSON.stringify(is));
    expect(await fetched()).toEqual({ status: 200, body: "a package" });
    await eventually("told", async () => (await state()).agent?.digest === NEW, 10);
    expect((await state()).agent).toEqual({ version: "7", digest: NEW });
  });

  it("comes with Node only for the architectures and formats that were built", async () => {
    expect((await fetched("/x86_64/node.deb")).body).toContain("no Node for x86_64");
    await mkdir(join(folder, "node"));
    await writeFile(join(folder, "node/x86_64.deb"), "a Node");
    expect(await fetched("/x86_64/node.deb")).toEqual({ status: 200, body: "a Node" });
    expect((await fetched("/x86_64/node.rpm")).body).toContain("agent.node-not-built");
    expect((await fetched("/aarch64/node.deb")).body).toContain("no Node for aarch64");
    expect((await fetched("/..%2Funderstudy-agent/node.deb")).status).toBe(404);
  });

  it("is the RPM for an agent that came from one, and a missing RPM is named", async () => {
    const identity = await joinServer("with-rpm");
    // Not understood, so the console has no report that names its system.
    const greeting = { protocol: PROTOCOL_VERSION + 1, agentDigest: OLD, packageFormat: "rpm" };
    const inputs: object[] = [];
    const socket = await connectAgent(identity, greeting);
    socket.on("task", ({ input }, ack) => {
      inputs.push(input);
      ack({ accepted: false, problem: { code: "agent.updating", message: "No." } });
    });
    const failedUpdate = async () => {
      await socket.emitWithAck("pulse", { at: Date.now(), reportSequence: 1 });
      const { id } = (await operate({ type: "agents.update", serverIds: [identity.serverId] })).body;
      await eventually("over", async () => (await state()).operations[id]?.state === "failed");
      return (await state()).operations[id].problem.code;
    };
    expect(JSON.parse((await fetched("/agent.rpm")).body)).toMatchObject({
      code: "agent.format-not-built",
    });
    expect(await failedUpdate()).toBe("agent.format-not-built");

    const rpm = { packageDigest: "c".repeat(64), packageBytes: 6 };
    const build = { version: "7", digest: NEW, packageDigest: OLD, packageBytes: 9, rpm };
    await writeFile(join(folder, "understudy-agent.rpm"), "an RPM");
    await writeFile(join(folder, "understudy-agent.json"), JSON.stringify(build));
    expect(await fetched("/agent.rpm")).toEqual({ status: 200, body: "an RPM" });
    await failedUpdate();
    expect(inputs).toEqual([{ id: expect.any(String), digest: NEW, ...rpm }]);
  });

  it("keeps the cluster of a server that gets it from every other change until that is over", async () => {
    const { clusterId, identities, servers } = await joinCluster();
    const socket = keepPulsing(await connectAgent(identities[0]));
    const taken = new Promise<{ id: string; input: object }>((resolve) =>
      takeTasks(socket, (task) => task.type === "agent.update" && resolve(task)),
    );
    const host = { ...sampleHost(1), agentDigest: OLD };
    await socket.emitWithAck("report", { sequence: 1, host, view: null });
    const asked = await operate({ type: "agents.update", serverIds: [servers[0]] });
    expect(asked.body).toMatchObject({ clusterId });
    const { id: taskId, input } = await taken;
    expect(input).toMatchObject({ digest: NEW, packageDigest: OLD, packageBytes: 9 });
    const pause = { type: "node.pause", clusterId, node: "alpha" };
    expect((await operate(pause)).body.code).toBe("operation.busy");
    socket.emit("task-end", { taskId, ...failed("agent.package-differs") });
    await eventually("over", async () => (await state()).operations[asked.body.id]?.state === "failed");
    expect((await operate({ type: "cluster.clean", clusterId })).status).toBe(200);
  });
});
