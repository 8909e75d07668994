import { expect, it } from "vitest";
import { exampleState } from "@/components/console/testing/example-state";
import { ConsoleClient } from "@/lab/stand/console-client";
import { phrase } from "@/protocol/phrase";

it("a wait that runs out says how each cluster was, and why", async () => {
  const state = structuredClone(exampleState);
  const reason = phrase("reason.node-not-up", { node: "bravo" });
  for (const cluster of Object.values(state.clusters))
    Object.assign(cluster, { name: "shop", state: "degraded", reason });
  const client = new ConsoleClient("http://127.0.0.1", async () =>
    Response.json({ version: 1, now: 1000, state }),
  );
  await expect(client.waitForState("all is well", 0, () => false)).rejects.toThrow(
    "all is well (shop is degraded: bravo is not up.): not within 0 s",
  );
});
