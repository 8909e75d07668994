import { expect, it } from "vitest";
import { dataName } from "@/compiler/applications/data-name";
import { withReplicatedDisk } from "@/features/storage/replicated-disks/compiler/with-replicated-disk";
import { sampleDefinition } from "@/server/clusters/sample-reports";

it("the parts of an application's disk have the application's name, and other resources keep their own", () => {
  const definition = withReplicatedDisk(sampleDefinition, {
    group: "Orders",
    minor: 1,
    mountPoint: "/srv/data",
  });
  const names = ["Orders-Copy", "Orders-Files", "Address"].map((each) => dataName(definition, each));
  expect(names).toEqual(["Orders", "Orders", "Address"]);
});
