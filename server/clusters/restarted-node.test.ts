import { expect, it } from "vitest";
import { sampleDefinition, sampleView } from "@/server/clusters/sample-reports";
import { eventually } from "@/server/testing/console-under-test";
import { consoleWithAgents } from "@/server/testing/console-with-agents";

const scene = consoleWithAgents();
const { joinCluster, connectAgent } = scene;

it("what a node saw before its agent connected again is neither shown nor commanded by", async () => {
  const { clusterId, identities } = await joinCluster({ definition: sampleDefinition });
  const { clusters } = scene.tested.parts;
  const seenBy = () => clusters.state(clusterId)?.seenBy;
  const report = { sequence: 1, host: null, view: sampleView(1) };
  const before = await connectAgent(identities[0]);
  await before.timeout(5000).emitWithAck("report", report);
  await eventually("its view is believed", () => seenBy() === "alpha");

  // The server restarts so fast that its first connection has not ended yet.
  const after = await connectAgent(identities[0]);
  await after.timeout(5000).emitWithAck("pulse", { at: Date.now(), reportSequence: 0 });
  expect(seenBy()).toBeNull();
  expect(clusters.state(clusterId)?.nodes.alpha?.state).toBe("unknown");
  await after.timeout(5000).emitWithAck("report", report);
  await eventually("its new view is believed", () => seenBy() === "alpha");
});
