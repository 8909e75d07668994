import { randomUUID } from "node:crypto";
import { chmod, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Socket } from "socket.io-client";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { PROTOCOL_VERSION } from "@/protocol/agent-protocol";
import type { TaskResult } from "@/protocol/agent-task";
import { serversToUpdate } from "@/server/agents/automatic-updates";
import { sampleHost } from "@/server/clusters/sample-reports";
import {
  connect,
  type Identity,
  joinAs,
  keepPulsing,
  succeeded,
  takeTasks,
} from "@/server/testing/agent-under-test";
import { ConsoleUnderTest, eventually } from "@/server/testing/console-under-test";

const [OLD, NEW] = ["a".repeat(64), "b".repeat(64)];
const older = { protocol: PROTOCOL_VERSION - 1, agentDigest: OLD };

describe("the next server to be updated", () => {
  const waiting = (greeting: object) => ({ id: "next", connection: "not-understood", greeting });
  const next = (server: object, updated = 0, running = 0) => {
    const servers = [...Array(updated).fill({ report: { agentDigest: NEW } }), server];
    const operations = Array(running).fill({ type: "agents.update", state: "running" });
    return serversToUpdate({ servers, operations } as never, NEW)[0]?.id;
  };

  it("has an older agent: a newer one is never downgraded", () => {
    expect(next(waiting(older))).toBe("next");
    for (const protocol of [PROTOCOL_VERSION, PROTOCOL_VERSION + 1])
      expect(next(waiting({ ...older, protocol }))).toBeUndefined();
  });

  it.each([
    [0, 1, undefined],
    [1, 1, undefined],
    [3, 1, "next"],
    [100, 8, undefined],
  ])("with %i servers that report the new agent and %i running updates is %s", (updated, running, id) => {
    expect(next(waiting(older), updated, running)).toBe(id);
  });
});

describe("a console with agents of an earlier release", { timeout: 60_000 }, () => {
  let tested: ConsoleUnderTest;
  let cookie: string;
  let folder: string;
  const sockets: Socket[] = [];
  /** The servers that got `agent.update`, in order. */
  const asked: string[] = [];
  const fates: Record<string, TaskResult<"agent.update-outcome">> = {};
  const updated = { outcome: "updated", text: "" } as const;

  async function startConsole(): Promise<void> {
    tested = await ConsoleUnderTest.start({ UNDERSTUDY_AGENT_FOLDER: folder, UNDERSTUDY_DATA: folder });
    cookie = await tested.signIn();
  }

  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), "understudy-handed-out-"));
    const build = { version: "7", digest: NEW, packageDigest: OLD, packageBytes: 9 };
    await writeFile(join(folder, "understudy-agent.json"), JSON.stringify(build));
    await chmod(folder, 0o755); // Postgres runs as another user and needs to enter it.
    await startConsole();
  }, 60_000);
  afterAll(async () => {
    for (const socket of sockets) socket.close();
    await tested?.stop();
    await rm(folder, { recursive: true });
  });

  const ca = () => tested.parts.authority.certificatePem;
  const joinServer = async (name: string) =>
    joinAs(tested.agentPort, ca(), (await tested.joinSecret(cookie)).secret, name);

  /** An old agent, which is replaced by today's if that is its fate. Returns its server's id. */
  async function connectOld(
    name: string,
    fate: TaskResult<"agent.update-outcome">,
    joined?: Identity,
  ): Promise<string> {
    fates[name] = fate;
    const identity = joined ?? (await joinServer(name));
    async function run(greeting: typeof older): Promise<void> {
      const socket = await connect(tested.agentPort, ca(), identity, greeting, (made) =>
        made.on("task", ({ id: taskId, type }, ack) => {
          ack({ accepted: true });
          if (!type.startsWith("agent.")) return;
          const isUpdate = type === "agent.update";
          const result = isUpdate ? {} : fates[name];
          made.emit("task-end", { taskId, outcome: "succeeded", result }, () => {
            if (!isUpdate) return;
            asked.push(name);
            if (fates[name] === updated) void run({ protocol: PROTOCOL_VERSION, agentDigest: NEW });
          });
        }),
      );
      sockets.push(keepPulsing(socket));
      const host = { ...sampleHost(1), hostname: name, agentDigest: greeting.agentDigest };
      socket.emit("report", { sequence: 1, host, view: null });
    }
    await run(older);
    return identity.serverId;
  }

  const outcomeFor = (name: string) =>
    eventually(
      `the update of ${name} has ended`,
      async () => {
        const found = Object.values(tested.parts.live.current.operations).find(
          ({ type, subject }) => type === "agents.update" && subject === name,
        );
        return (
          found && ("problem" in found ? found.problem.code : found.state === "succeeded" && found.state)
        );
      },
      30,
    );

  it("updates them without a request, and a busy cluster does not hold up other servers", async () => {
    const text =
      "new understudy-agent package pre-installation script subprocess returned error exit status 75";
    await connectOld("busy", { outcome: "not-installed", text });
    await connectOld("idle", updated);
    expect(await outcomeFor("busy")).toBe("agent.update-cluster-busy");
    expect(await outcomeFor("idle")).toBe("succeeded");
  });

  it("stops at a rollback, and continues when that server is updated by hand", async () => {
    const serverId = await connectOld("broken", { outcome: "ends", text: "" });
    expect(await outcomeFor("broken")).toBe("agent.update-ends");
    await connectOld("later", updated);
    await expect(eventually("asked", async () => asked.includes("later"), 5)).rejects.toThrow();

    fates.broken = updated;
    const request = { id: randomUUID(), type: "agents.update", serverIds: [serverId] };
    await tested.call("POST", "/api/v1/operations", cookie, request);
    expect(await outcomeFor("later")).toBe("succeeded");
    expect(asked.slice(-3)).toEqual(["broken", "broken", "later"]);
  });

  it("updates a server whose job the upgrade interrupted, although that operation holds the server (L6)", async () => {
    const identity = await joinServer("working");
    const host = { ...sampleHost(1), packages: { ...sampleHost(1).packages, corosync: null } };
    const socket = await connect(tested.agentPort, ca(), identity);
    const jobStarted = new Promise((resolve) =>
      takeTasks(socket, ({ type }) => {
        if (type === "job.start") resolve(type);
        return type === "host.report" && succeeded(host);
      }),
    );
    const install = { id: randomUUID(), type: "packages.install", serverIds: [identity.serverId] };
    await tested.call("POST", "/api/v1/operations", cookie, install);
    await jobStarted;
    await tested.stop();
    await startConsole();
    await connectOld("working", updated, identity);
    expect(await outcomeFor("working")).toBe("succeeded");
    expect(tested.parts.live.current.operations[install.id]?.state).toBe("running");
  });
});
