import fc from "fast-check";
import { expect, it } from "vitest";
import { disksOf, type Printed } from "@/agent/host/example-disks";
import { rowsOf } from "@/features/storage/disks/testing/example-disks";
import { devicesOf } from "@/protocol/node-devices";

interface Tree {
  mountpoint?: string;
  fstype?: string;
  children: Tree[];
}
const tree = (levels: number): fc.Arbitrary<Tree> =>
  fc.record(
    {
      mountpoint: fc.constantFrom("/srv", "/", "[SWAP]"),
      fstype: fc.constantFrom("ext4", "LVM2_member"),
      children: fc.array(levels > 1 ? tree(levels - 1) : fc.constant({ children: [] }), { maxLength: 3 }),
    },
    { requiredKeys: ["children"] },
  );
/** Each device has a name of its own, which begins with that of what it is a part of. */
const named = ({ children, ...each }: Tree, name: string): Printed => ({
  ...each,
  name,
  children: children.map((child, index) => named(child, `${name}x${index}`)),
});
const trees = fc
  .array(tree(3), { maxLength: 3 })
  .map((disks) => disks.map((disk, index) => named(disk, `d${index}`)));
const seed = 20_261_222;

it("the tree that lsblk printed comes back from the flat report", () => {
  fc.assert(
    fc.property(trees, (printed) => {
      for (const { disk, parents, children } of devicesOf(disksOf(...printed))) {
        const above = disk.name.split("x").slice(0, -1).join("x");
        expect(parents.map((parent) => parent.disk.name)).toEqual(above ? [above] : []);
        expect(children).toHaveLength(disk.parts ?? 0);
      }
    }),
    { seed },
  );
});

it("every disk has one row, and none is free with anything on it or below it", () => {
  fc.assert(
    fc.property(trees, (printed) => {
      const disks = disksOf(...printed);
      const rows = rowsOf({ alpha: disks });
      expect(rows.map(({ seenBy }) => seenBy[0]?.name)).toEqual(disks.map(({ name }) => name));
      const free = rows.filter(({ uses }) => uses.some(({ kind }) => kind === "free"));
      for (const { name, mountPoint, fileSystem } of disks)
        if (mountPoint !== null || fileSystem !== null)
          expect(free.filter(({ seenBy }) => name.startsWith(seenBy[0]?.name ?? ""))).toEqual([]);
    }),
    { seed },
  );
});
