import { expect, it } from "vitest";
import type { TaskType } from "@/protocol/agent-task";
import { problemError } from "@/protocol/phrase";
import { sampleDefinition } from "@/server/clusters/sample-reports";
import { moveByAgent } from "@/server/operations/steps/move-by-agent";
import { nameOf, partsWith, refusal, runWith, storedOf } from "@/server/operations/testing/operation-scene";

/** alpha commands the cluster until it is lost, then beta. In between, no node does for `without` attempts. */
function scene(failure: "agent.lost" | "group.cannot-move", without = 0) {
  const asked: string[] = [];
  let lost = false;
  let silent = without;
  const runTask = async (serverId: string, type: TaskType) => {
    asked.push(`${type} by ${nameOf(serverId)}`);
    if (type === "resources.wait")
      throw problemError({ code: "resources.held-back", params: { resources: "Address" } });
    if (type === "group.clear-move") return {};
    lost = failure === "agent.lost";
    throw failure === "agent.lost"
      ? problemError({ code: failure })
      : problemError({ code: failure, params: { group: "Web", node: "beta" } });
  };
  const commandNode = async () => {
    if (!lost) return "alpha";
    silent -= 1;
    return silent < 0 ? "beta" : null;
  };
  const input = { group: "Web", resources: ["Address"], node: "beta", seconds: 300 };
  const parts = partsWith(sampleDefinition, { commandNode });
  const move = () => moveByAgent(runWith(runTask), parts, storedOf(sampleDefinition), "group.move", input, 1);
  return { asked, move };
}

it("another agent waits for the group of a move whose agent was lost, and removes the constraint in any case", async () => {
  const { asked, move } = scene("agent.lost", 2);
  await expect(move()).rejects.toMatchObject(refusal("agent.lost"));
  expect(asked).toEqual(["group.move by alpha", "resources.wait by beta", "group.clear-move by beta"]);
});

it("a move that its agent ended left nothing to remove", async () => {
  const { asked, move } = scene("group.cannot-move");
  await expect(move()).rejects.toMatchObject(refusal("group.cannot-move"));
  expect(asked).toEqual(["group.move by alpha"]);
});
