import { expect, it } from "vitest";
import { withMember } from "@/compiler/editing/edit-groups";
import type { Protection } from "@/features/storage/replicated-disks/protocol";
import { dataGapsOf } from "@/features/storage/replicated-disks/server/data-gaps";
import { shortTimeouts } from "@/features/storage/replicated-disks/server/short-timeouts";
import { withDisk } from "@/features/storage/replicated-disks/testing/example-disk";
import { resourceDefinitionSchema } from "@/protocol/definition";
import type { Situation } from "@/server/attention/situation";

const definition = withDisk();

it.each<[Protection, string[], string[]]>([
  ["protected", ["alpha", "beta"], []],
  ["differs", ["alpha", "beta"], []],
  ["alone", ["alpha", "beta"], ["beta"]],
  ["both-changed", ["alpha", "beta"], ["beta"]],
  ["copying", ["alpha"], ["beta"]],
  ["copying", ["beta"], ["alpha"]],
  ["disk-failed", ["beta"], ["alpha"]],
])(
  "a disk in use on alpha that is %s, with usable copies on %j, keeps its groups from %j",
  (state, usable, lacking) => {
    const copies = ["alpha", "beta"].map((node) => ({
      node,
      inUse: node === "alpha",
      usable: usable.includes(node),
      writtenAloneKib: null,
    }));
    const gaps = dataGapsOf(definition, {
      name: "Data-Copy",
      drbd: "Data",
      state,
      node: "alpha",
      behindKib: null,
      copies,
    });
    expect(gaps.map(({ group, node }) => `${group} ${node}`)).toEqual(
      lacking.flatMap((node) => [`Data-Copies ${node}`, `Data ${node}`]),
    );
  },
);

it("a service on the disk is reported if its check gives up before a pause of the disk is over", () => {
  const reported = (pendingTimeoutSeconds: number) => {
    const service = resourceDefinitionSchema.parse({
      name: "Shop",
      type: "systemd:shop",
      pendingTimeoutSeconds,
    });
    const situation = {
      definition: withMember(definition, "Data", service),
      cluster: { timing: { tokenMs: 3000 } },
    };
    return shortTimeouts(situation as Situation).map(({ phrase }) => phrase.params);
  };
  expect(reported(18)).toEqual([{ resource: "Shop", seconds: 18, needed: 19 }]);
  expect(reported(19)).toEqual([]);
});
