import { expect, it } from "vitest";
import { mountResource } from "@/compiler/editing/cluster-disks";
import { withMember } from "@/compiler/editing/edit-groups";
import { resourceDefinitionSchema } from "@/protocol/definition";
import { sampleDefinition } from "@/server/clusters/sample-reports";
import { commandNode } from "@/server/operations/engine/command-node";
import { findMountedDisk } from "@/server/operations/steps/find-disk";
import { partsWith, refusal, runWith } from "@/server/operations/testing/operation-scene";

const mount = mountResource("Web", { device: "/dev/Web/data", mountPoint: "/srv/web", fileSystem: "ext4" });
const definition = withMember(sampleDefinition, "Web", resourceDefinitionSchema.parse(mount));
const seen = (seenBy: string | null, ...nodes: string[]) => ({
  seenBy,
  resources: { "Web-Files": { nodes } },
});

/** Each look at the cluster gets the next state. The last one stays. */
function find(...states: object[]) {
  const stateOf = () => (states.length > 1 ? states.shift() : states[0]) as never;
  const parts = partsWith(definition, { stateOf, commandNode: () => commandNode(stateOf) });
  return findMountedDisk(runWith(), parts, { clusterId: "", resource: "Web-Files" });
}

it("finds a disk's owner although the cluster's view is overdue for a moment (L3)", async () => {
  expect((await find(seen(null), seen(null), seen("alpha", "beta"))).owner.name).toBe("beta");
});

it("refuses a disk that the cluster reports as not mounted", async () => {
  await expect(find(seen("alpha"))).rejects.toMatchObject(refusal("disk.not-mounted"));
});
