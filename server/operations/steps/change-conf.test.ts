import { expect, it } from "vitest";
import { withTiming } from "@/compiler/corosync-conf/timing-values";
import { timingSchema } from "@/protocol/timing";
import { sampleDefinition } from "@/server/clusters/sample-reports";
import { changeConf } from "@/server/operations/steps/change-conf";
import {
  alpha,
  answering,
  confOf,
  failure,
  linksOf,
  partsWith,
  refusal,
  runWith,
  storedOf,
  witnessed,
} from "@/server/operations/testing/operation-scene";

const wanted = withTiming(sampleDefinition, timingSchema.parse({ tokenMs: 2000, linkMode: "active" }));

it("the witness gets its vote back even if the timing cannot be rolled back", async () => {
  const files = new Map(witnessed.nodes.map(({ serverId }) => [serverId, confOf(witnessed)]));
  const agents = answering({
    "cluster.write-configuration": (server, { corosyncConf }) => void files.set(server, corosyncConf),
    "cluster.read-configuration": (server) => ({ corosyncConf: files.get(server) }),
    "cluster.read-links": (server) => linksOf(server),
    "cluster.wait-timing": () => Promise.reject(failure("timing.not-taken", "Slow.")),
    "witness.request-certificate": () => ({ request: "" }),
  });
  const change = changeConf(runWith(agents), partsWith(witnessed), storedOf(witnessed), wanted, alpha);
  await expect(change).rejects.toMatchObject(
    refusal("timing.not-taken", { detail: { text: "Not rolled back: Slow." } }),
  );
  for (const conf of files.values()) expect(conf).toContain("host: 203.0.113.7");
});
