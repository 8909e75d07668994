import { expect, it } from "vitest";
import { withGroup } from "@/compiler/editing/edit-groups";
import { groupDefinitionSchema } from "@/protocol/definition";
import { sampleDefinition } from "@/server/clusters/sample-reports";
import { startSeconds } from "@/server/operations/steps/start-seconds";

it.each([
  [60, 120],
  [400, 400],
  [3600, 600],
])("a resource that may start for %i s is awaited for %i s (L6)", (startTimeoutSeconds, awaited) => {
  const resources = [{ name: "Slow", type: "ocf:pacemaker:Dummy", startTimeoutSeconds }];
  const definition = withGroup(sampleDefinition, groupDefinitionSchema.parse({ name: "Shop", resources }));
  expect(startSeconds(definition, ["Slow"], 120)).toBe(awaited);
});
