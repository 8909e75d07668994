import { createHash } from "node:crypto";
import { describe, expect, it } from "vitest";
import { featureNodeSettings } from "@/features/server";
import type { TaskType } from "@/protocol/agent-task";
import { ALPHA, BETA, sampleDefinition } from "@/server/clusters/sample-reports";
import { replaceKey } from "@/server/operations/executors/replace-key";
import {
  cibOf,
  confOf,
  failure,
  partsWith,
  refusal,
  runWith,
} from "@/server/operations/testing/operation-scene";

const OLD = Buffer.from("the old key").toString("base64");

/** Nodes that keep the key they are given, but for what `options` says. */
function scene(
  options: { away?: string; refusesReload?: boolean; keeps?: string; lostAtReload?: string } = {},
) {
  const keys = new Map(sampleDefinition.nodes.map(({ serverId }) => [serverId, OLD]));
  let reloads = 0;
  let lost: string | null = null;
  const runTask = async (server: string, type: TaskType, input: { authkey?: string }) => {
    if (type === "cluster.reload-corosync") lost = options.lostAtReload ?? null;
    if (type === "cluster.wait-online" && lost) throw failure("agent.lost");
    if (server === lost) throw failure("agent.lost");
    if (type === "cib.read") return { xml: cibOf(sampleDefinition), epoch: "0.7.3" };
    if (type === "cluster.read-configuration") return { corosyncConf: confOf(sampleDefinition) };
    if (type === "cluster.read-authkey") return { authkey: keys.get(server) };
    if (type === "cluster.write-configuration" && options.keeps !== server)
      keys.set(server, input.authkey ?? "");
    if (type === "cluster.reload-corosync" && ++reloads === 1 && options.refusesReload)
      throw failure("corosync.reload-refused", "Not taken.");
    if (type === "cluster.read-protection") {
      const key = Buffer.from(keys.get(server) ?? "", "base64");
      return { protection: null, keyFingerprint: createHash("sha256").update(key).digest("hex") };
    }
    return {};
  };
  const run = runWith(runTask, { isConnected: (server) => server !== options.away && server !== lost });
  const parts = partsWith(sampleDefinition, { nodeSettings: featureNodeSettings });
  const request = { type: "cluster.replace-key" as const, id: ALPHA, clusterId: ALPHA };
  return { keys: () => [...keys.values()], replace: () => replaceKey(run, request, parts) };
}
const old = sampleDefinition.nodes.map(() => OLD);

describe("the key of a cluster", () => {
  it("is another one afterwards, of 256 bytes, the same on every node", async () => {
    const { keys, replace } = scene();
    await replace();
    const [key = ""] = keys();
    expect(new Set(keys()).size).toBe(1);
    expect(key).not.toBe(OLD);
    expect(Buffer.from(key, "base64")).toHaveLength(256);
  });

  it.each([
    ["a node is away, which would be shut out", { away: BETA }, "network.agents-missing"],
    ["Corosync does not take the new one", { refusesReload: true }, "corosync.reload-refused"],
    ["a node kept it", { keeps: BETA }, "key.differs"],
  ])("is the old one everywhere if %s", async (_, fault, code) => {
    const { keys, replace } = scene(fault);
    await expect(replace()).rejects.toMatchObject(refusal(code));
    expect(keys()).toEqual(old);
  });

  it("stays the new one everywhere when a node is lost that has it already", async () => {
    const { keys, replace } = scene({ lostAtReload: BETA });
    await expect(replace()).rejects.toMatchObject(refusal("key.not-confirmed"));
    expect(new Set(keys()).size).toBe(1);
    expect(keys()).not.toEqual(old);
  });
});
