import { expect, it } from "vitest";
import { failed, keepPulsing, succeeded, takeTasks } from "@/server/testing/agent-under-test";
import { consoleWithAgents } from "@/server/testing/console-with-agents";

const scene = consoleWithAgents();
const { joinServer, connectAgent } = scene;

it("asks the agent to cancel a running task, and no task that has ended", async () => {
  const identity = await joinServer("alpha");
  const socket = keepPulsing(await connectAgent(identity));
  const asked: string[] = [];
  // "probe.stop" runs until it is cancelled.
  takeTasks(socket, ({ type, input }) => {
    asked.push(type);
    if (type === "probe.ask") return succeeded({ answered: true, roundTripMs: 1 });
    if (type !== "task.cancel") return;
    socket.emit("task-end", { taskId: input.id, ...failed("task.cancelled") });
    return succeeded({ cancelled: true });
  });
  const { hub } = scene.tested.parts;
  const stop = (signal: AbortSignal) =>
    hub.runTask(identity.serverId, "probe.stop", { secret: "a".repeat(32) }, { signal });
  const operation = new AbortController();
  const { signal } = operation;
  const probe = { from: "127.0.0.1", to: "127.0.0.1", udpPort: 5405, secret: "a".repeat(32) };
  await hub.runTask(identity.serverId, "probe.ask", probe, { signal });
  const running = stop(signal);
  await expect.poll(() => asked).toEqual(["probe.ask", "probe.stop"]);
  operation.abort();
  await expect(running).rejects.toMatchObject({ problem: { code: "task.cancelled" } });
  await expect(stop(signal)).rejects.toMatchObject({ problem: { code: "task.cancelled" } });
  expect(asked).toEqual(["probe.ask", "probe.stop", "task.cancel"]);
});
