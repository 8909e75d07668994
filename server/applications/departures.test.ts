import { expect, it } from "vitest";
import { engineNameOf } from "@/compiler/corosync-conf/engine-name";
import { cleanUpIfEvicted } from "@/server/applications/evicted-servers";
import { sampleDefinition } from "@/server/clusters/sample-reports";

function lookAtServer(change: object | null) {
  const existingCluster = { corosyncConf: true, name: engineNameOf(sampleDefinition) };
  const parts = {
    clusters: {
      report: () => ({ host: { existingCluster } }),
      all: () => [{ id: "c", definition: sampleDefinition }],
    },
    operations: { changeOf: () => change },
    database: { require() {}, prisma: { operation: { findMany: async () => [] } } },
  };
  return cleanUpIfEvicted(parts as never, "server");
}

it("a server that returns before its eviction is recorded must be looked at again (L5)", async () => {
  await expect(lookAtServer({ type: "node.evict" })).rejects.toThrow("is changing");
  await expect(lookAtServer(null)).resolves.toBeUndefined();
});
