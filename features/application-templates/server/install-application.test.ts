import { expect, it, vi } from "vitest";
import { installingOperations } from "@/features/application-templates/server/install-application";
import { ALPHA, sampleDefinition } from "@/server/clusters/sample-reports";
import { OperationRun } from "@/server/operations/engine/operation-run";

it("no node installs anything while one has an agent that is too old", async () => {
  const hub = { greetingOf: (id: string) => ({ protocol: id === ALPHA ? 20 : 19 }), runTask: vi.fn() };
  const nodes = sampleDefinition.nodes.map(({ name }) => ({ node: name, packages: ["nginx"] }));
  const done = installingOperations({} as never)["application.install"].execute(
    new OperationRun(ALPHA, "admin", hub as never, () => {}),
    { type: "application.install", id: ALPHA, clusterId: ALPHA, nodes },
    { definitions: { load: async () => ({ definition: sampleDefinition }) } } as never,
  );
  await expect(done).rejects.toThrow("The agent on beta is too old to install applications");
  expect(hub.runTask).not.toHaveBeenCalled();
});
