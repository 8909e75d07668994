import { expect, it } from "vitest";
import { problemError } from "@/protocol/phrase";
import { forgetNode } from "@/server/operations/steps/forget-node";
import { alpha, refusal, runWith } from "@/server/operations/testing/operation-scene";

const runThatFails = (error: Error) => runWith(() => Promise.reject(error));

it("an eviction continues if a controller only remembers the node, and names the command to repeat", async () => {
  const run = runThatFails(
    problemError({ code: "node.still-remembered", params: { node: "charlie", seconds: 30 } }),
  );
  await forgetNode(run, [alpha], "charlie");
  expect(run.steps[0]?.problem?.message).toContain("crm_node --force --remove charlie");
});

it("an eviction stops if the node is still online", async () => {
  const run = runThatFails(problemError({ code: "node.still-online", params: { node: "charlie" } }));
  await expect(forgetNode(run, [alpha], "charlie")).rejects.toMatchObject(refusal("node.still-online"));
});
