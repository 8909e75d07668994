import { expect, it } from "vitest";
import { withMember } from "@/compiler/editing/edit-groups";
import { deleteDiskOperations } from "@/features/storage/replicated-disks/server/delete-disk";
import { withDisk } from "@/features/storage/replicated-disks/testing/example-disk";
import { ids, noTask, partsWith, problemOf, runWith } from "@/features/storage/testing/operation";
import { type Definition, resourceDefinitionSchema } from "@/protocol/definition";

const definition = withDisk();

/** Asks for the deletion of a disk, and returns the problem. */
async function refusal(stored: Definition, name: string, away?: string) {
  const request = { ...ids, type: "replicated-disk.delete", name } as const;
  const { execute } = deleteDiskOperations["replicated-disk.delete"];
  const problem = await problemOf(execute(runWith(noTask, { away }), request, partsWith(stored)));
  return [problem?.code, problem?.params];
}

it("a group without a replicated disk is not deleted this way", async () => {
  expect(await refusal(definition, "Web")).toEqual(["disk.not-replicated", { disk: "Web" }]);
});

it("a disk is not deleted while a service in its group uses it", async () => {
  const shop = resourceDefinitionSchema.parse({ name: "Shop", type: "systemd:shop" });
  expect(await refusal(withMember(definition, "Data", shop), "Data")).toEqual([
    "disk.in-group",
    { group: "Data", resources: "Shop" },
  ]);
});

it("a disk is not deleted while a node is away, which would keep its part", async () => {
  expect(await refusal(definition, "Data", "beta")).toEqual(["disk.node-away", { node: "beta" }]);
});
