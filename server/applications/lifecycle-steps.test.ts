import { expect, it } from "vitest";
import { withReplicatedDisk } from "@/features/storage/replicated-disks/compiler/with-replicated-disk";
import { prepareForChange } from "@/server/applications/lifecycle-steps";
import { ALPHA, sampleDefinition } from "@/server/clusters/sample-reports";
import { partsWith, runWith } from "@/server/operations/testing/operation-scene";

it("nodes note the network of their applications before its addresses change, and follow afterwards (L5)", async () => {
  const before = withReplicatedDisk(sampleDefinition, { group: "Data", minor: 0, mountPoint: "/srv/data" });
  const after = structuredClone(before);
  const moved = after.networks[0]?.interfaces[0] ?? { address: "" };
  moved.address = "203.0.113.7";
  const told: boolean[] = [];
  const run = runWith(async (server, _type, { nodes }: { nodes: object }) => {
    if (server === ALPHA) told.push(JSON.stringify(nodes).includes(moved.address));
    return {};
  });
  const afterwards = await prepareForChange(
    run,
    partsWith(before),
    { clusterId: ALPHA, before, after },
    { eraseData: false, managed: [] },
  );
  expect(told).toEqual([false]);
  await afterwards();
  expect(told).toEqual([false, true]);
});
