import { expect, it } from "vitest";
import { compile } from "@/compiler/compile";
import { withTiming } from "@/compiler/corosync-conf/timing-values";
import { withoutWitness, withWitness } from "@/compiler/editing/edit-witness";
import type { TaskType } from "@/protocol/agent-task";
import { ProblemError } from "@/protocol/problem";
import { timingSchema } from "@/protocol/timing";
import type { AgentHub } from "@/server/agents/agent-hub";
import { ALPHA, sampleDefinition } from "@/server/clusters/sample-reports";
import type { ClusterParts } from "@/server/operations/engine/commander";
import { OperationRun } from "@/server/operations/engine/operation-run";
import { changeConf } from "@/server/operations/steps/change-conf";

const witness = { serverId: "0f6f4a62-6a0c-4f0f-8b35-4f9a4b1f0077", address: "203.0.113.7" };
const before = withWitness(sampleDefinition, witness);
const wanted = withTiming(withoutWitness(before), timingSchema.parse({ tokenMs: 2000, linkMode: "active" }));

/** Two nodes on which no change of the timing succeeds, not even the way back. */
function cluster() {
  const files = new Map(
    before.nodes.map(({ serverId }) => [serverId, compile(before, "masked").corosyncConf]),
  );
  const runTask = async (server: string, type: TaskType, input: { corosyncConf?: string }) => {
    if (type === "cluster.write-configuration") files.set(server, input.corosyncConf ?? "");
    if (type === "cluster.read-configuration") return { corosyncConf: files.get(server) };
    if (type === "cluster.read-links") return { links: linksOf(server) };
    if (type === "cluster.wait-timing")
      throw new ProblemError({ code: "timing.not-taken", message: "Slow." });
    if (type === "witness.request-certificate") return { request: "" };
    return {};
  };
  const hub = { isConnected: () => true, runTask } as unknown as AgentHub;
  return { run: new OperationRun(ALPHA, "root", hub, () => {}), confs: () => [...files.values()] };
}

const linksOf = (server: string) =>
  [0, 1].map((link) => ({
    link,
    localAddress: "",
    peers: before.nodes
      .filter(({ serverId }) => serverId !== server)
      .map(({ nodeId }) => ({ nodeId, connected: true, active: true })),
  }));

it("the witness gets its vote back even if the timing cannot be rolled back", async () => {
  const { run, confs } = cluster();
  const parts = {
    participant: (serverId: string) => ({ name: "witness", serverId }),
    nodeState: () => "up",
  } as unknown as ClusterParts;
  const stored = {
    clusterId: ALPHA,
    definition: before,
    secrets: {},
    revision: 1,
    creationOperationId: null,
  };
  const [on = { name: "", serverId: "" }] = before.nodes;
  await expect(changeConf(run, parts, stored, wanted, on)).rejects.toMatchObject({
    problem: { code: "timing.not-taken", detail: { text: "Not rolled back: Slow." } },
  });
  for (const conf of confs()) expect(conf).toContain(`host: ${witness.address}`);
});
