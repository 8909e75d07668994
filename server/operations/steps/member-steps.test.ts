import { expect, it } from "vitest";
import { ALPHA, sampleDefinition } from "@/server/clusters/sample-reports";
import { validateResource } from "@/server/operations/steps/member-steps";
import { partsWith, runWith } from "@/server/operations/testing/operation-scene";

it.each([
  ["ocf:heartbeat:nginx", "ocf:heartbeat:nginx"],
  ["ocf:understudy:nginx", "ocf:heartbeat:nginx"],
  ["ocf:heartbeat:nginx", "ocf:understudy:nginx"],
])("a new %s is refused if its PID file is that of a running %s", async (type, running) => {
  const runTask = async () => ({ valid: true, supported: true, output: "", running: true });
  const first = { name: "Web-Server", group: "Web", type: running, nodes: ["alpha"] };
  const parts = partsWith(sampleDefinition, { stateOf: () => ({ resources: { "Web-Server": first } }) });
  const second = { name: "Shop-Server", type, parameters: { configfile: "/etc/nginx/shop.conf" } };
  await expect(validateResource(runWith(runTask), parts, ALPHA, second)).rejects.toMatchObject({
    problem: { code: "resource.process-of-other", params: { group: "Web" } },
  });
});
