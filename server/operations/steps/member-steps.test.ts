import { expect, it } from "vitest";
import type { AgentHub } from "@/server/agents/agent-hub";
import { ALPHA, sampleDefinition } from "@/server/clusters/sample-reports";
import { OperationRun } from "@/server/operations/engine/operation-run";
import { type StateParts, validateResource } from "@/server/operations/steps/member-steps";

it.each([
  ["ocf:heartbeat:nginx", "ocf:heartbeat:nginx"],
  ["ocf:understudy:nginx", "ocf:heartbeat:nginx"],
  ["ocf:heartbeat:nginx", "ocf:understudy:nginx"],
])("a new %s is refused if its PID file is that of a running %s", async (type, running) => {
  const runTask = async () => ({ valid: true, supported: true, output: "", running: true });
  const hub = { isConnected: () => true, runTask } as unknown as AgentHub;
  const first = { name: "Web-Server", group: "Web", type: running, nodes: ["alpha"] };
  const parts = {
    definitions: { load: async () => ({ clusterId: ALPHA, definition: sampleDefinition }) },
    commandNode: async () => "alpha",
    stateOf: () => ({ resources: { "Web-Server": first } }),
  } as unknown as StateParts;
  const second = { name: "Shop-Server", type, parameters: { configfile: "/etc/nginx/shop.conf" } };
  await expect(
    validateResource(new OperationRun(ALPHA, "root", hub, () => {}), parts, ALPHA, second),
  ).rejects.toMatchObject({ problem: { code: "resource.process-of-other", params: { group: "Web" } } });
});
