import { expect, it } from "vitest";
import { withFailoverLimit } from "@/compiler/editing/failover-limit";
import { explain } from "@/compiler/why/explain";
import { sampleDefinition } from "@/server/clusters/sample-reports";
import { merge, well } from "@/server/clusters/testing/merged-reports";

it("Why does not blame a failover limit that was not reached for a forbidden node", () => {
  const cluster = merge(well());
  const scores = Object.keys(cluster.resources).map((resource) => ({
    resource,
    node: "beta",
    score: -1_000_000,
  }));
  const reasonsWith = (limit: Parameters<typeof withFailoverLimit>[2]) => {
    const { configuration } = withFailoverLimit(sampleDefinition, "Web", limit);
    return explain({ cluster, configuration, scores, decided: new Set() }, "Web").nodes[1];
  };
  expect(reasonsWith({ threshold: 10, periodHours: 6 })).toEqual(reasonsWith(null));
});
