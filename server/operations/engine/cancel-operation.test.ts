import { randomUUID } from "node:crypto";
import { beforeAll, describe, expect, it } from "vitest";
import { failed, type Identity, keepPulsing, takeTasks } from "@/server/testing/agent-under-test";
import { eventually } from "@/server/testing/console-under-test";
import { consoleWithAgents } from "@/server/testing/console-with-agents";

describe("cancelling an operation", { timeout: 60_000 }, () => {
  const scene = consoleWithAgents();
  const { asOwner, operate, joinCluster, connectAgent } = scene;
  let serverIds: string[];
  let identities: Identity[];
  /** Ends the agent's running tasks. */
  let release = () => {};
  let given = 0;

  beforeAll(async () => {
    ({ identities, servers: serverIds } = await joinCluster());
  });

  async function connectBusyAgent() {
    const held: string[] = [];
    const socket = keepPulsing(await connectAgent(identities[0]));
    takeTasks(socket, ({ id }) => {
      held.push(id);
      given += 1;
    });
    release = () => {
      for (const taskId of held.splice(0)) socket.emit("task-end", { taskId, ...failed("host.busy") });
    };
  }
  const begin = async (request: object) => {
    await connectBusyAgent();
    const before = given;
    const { status, body } = await operate(request);
    expect(status, JSON.stringify(body)).toBe(200);
    await eventually("the agent is at it", async () => given > before);
    return body.id;
  };
  const cancel = (id: string, as = scene.owner) =>
    scene.call(as, "POST", `operations/${id}/cancellation`, {});
  const ended = (id: string) =>
    eventually("its end", async () => {
      const { body } = await asOwner("GET", `operations/${id}`);
      return body.state === "running" || body.state === "accepted" ? null : body;
    });

  it("ends a check before its next step, names the user, and works only once", async () => {
    const viewer = await scene.tested.addPerson(scene.owner, "ann", { console: "viewer", clusters: {} });
    const id = await begin({ type: "configuration.analyse", clusterName: "new", serverIds });
    expect((await cancel(id, viewer)).status).toBe(403);
    expect(await cancel(id)).toMatchObject({ status: 200, body: { state: "running", cancelledBy: "admin" } });
    const asked = given;
    release();
    expect(await ended(id)).toMatchObject({ state: "failed", problem: { code: "cancelled.looked" } });
    expect(given).toBe(asked);
    expect(await cancel(id)).toMatchObject({ status: 409, body: { code: "operation.ended" } });
  });

  it("is refused if it would leave something half done, or if the operation is unknown", async () => {
    const id = await begin({ type: "packages.install", serverIds: serverIds.slice(0, 1) });
    expect(await cancel(id)).toMatchObject({ status: 409, body: { code: "operation.not-cancellable" } });
    release();
    await ended(id);
    expect((await cancel(randomUUID())).status).toBe(404);
  });
});
