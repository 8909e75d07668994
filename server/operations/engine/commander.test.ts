import { describe, expect, it } from "vitest";
import type { Definition } from "@/protocol/definition";
import { ALPHA, BETA, sampleDefinition } from "@/server/clusters/sample-reports";
import { commander } from "@/server/operations/engine/commander";
import { confirmOff } from "@/server/operations/executors/confirm-off";
import { fenceNode } from "@/server/operations/executors/fence-node";
import { partsWith, runWith, storedOf } from "@/server/operations/testing/operation-scene";

const definition = {
  ...sampleDefinition,
  nodes: [...sampleDefinition.nodes, { ...sampleDefinition.nodes[0], name: "gamma", serverId: "third" }],
};
const stored = storedOf(definition as Definition);
const request = { id: ALPHA, clusterId: ALPHA, node: "gamma", confirmName: "gamma", reason: "" };

/** By default, only alpha is connected at first, and the wait for a view ends with the report of beta. */
function scene({ viewOf = "beta", states = {} as Record<string, string>, late = "" } = {}) {
  const connected = [ALPHA];
  const asked: string[] = [];
  const run = runWith(async (serverId) => asked.push(serverId), {
    isConnected: (serverId) => connected.includes(serverId),
    greetingOf: (serverId) => (serverId === late ? ({} as never) : null),
    heardAt(serverId) {
      // Its next pulse is under way.
      setImmediate(() => connected.push(serverId));
      return Date.now();
    },
  });
  const parts = partsWith(stored.definition, {
    nodeState: (_cluster: string, node: string) => states[node] ?? null,
    async commandNode() {
      connected.push(BETA);
      return viewOf;
    },
  });
  return { run, parts, asked };
}

describe("a node whose agent connects during the wait for a view", () => {
  it("takes the commands, instead of a refusal for lack of quorum", async () => {
    const { run, parts } = scene();
    expect(await commander(run, parts, stored)).toMatchObject({ name: "beta" });
  });

  it("fences another node, instead of a node that may have no quorum", async () => {
    const { run, parts, asked } = scene();
    await fenceNode(run, { ...request, type: "node.fence", action: "off" }, parts);
    expect(asked).toEqual([BETA]);
  });

  it("confirms that another node is off", async () => {
    const { run, parts, asked } = scene();
    await confirmOff(run, { ...request, type: "node.confirm-off" }, parts);
    expect(asked).toEqual([BETA]);
  });
});

it("a command is not refused for lack of quorum when the reporting node has just disconnected", async () => {
  const { run, parts } = scene({ viewOf: "gamma" });
  await expect(commander(run, parts, stored)).rejects.toMatchObject({
    problem: { code: "agent.not-connected", params: { server: "gamma" } },
  });
});

it("an operation waits for the reporting node if its agent has only missed a few pulses", async () => {
  const { run, parts } = scene({ viewOf: "gamma", late: "third" });
  expect(await commander(run, parts, stored)).toMatchObject({ name: "gamma" });
});

describe("the node that reports the cluster's state", () => {
  const fence = { ...request, type: "node.fence", action: "off" } as const;

  it.each(["unknown", "joining"])(
    "is fenced by a member of its partition, not by a node that is %s",
    async (alpha) => {
      const { run, parts, asked } = scene({ viewOf: "gamma", states: { alpha, beta: "up" } });
      await fenceNode(run, fence, parts);
      expect(asked).toEqual([BETA]);
    },
  );

  it("can be fenced from the other side of a split, whose agent then checks its own quorum", async () => {
    const { run, parts, asked } = scene({ viewOf: "gamma", states: { alpha: "unknown", beta: "down" } });
    await fenceNode(run, fence, parts);
    expect(asked).toEqual([ALPHA]);
  });
});
