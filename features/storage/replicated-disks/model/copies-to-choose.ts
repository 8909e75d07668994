import type { ReplicatedDisk } from "@/features/storage/replicated-disks/protocol";

type Copy = ReplicatedDisk["copies"][number];

/** One entry per node, for all volumes of a disk: a node's data is kept or given up as a whole. */
export function copiesToChoose(disks: readonly ReplicatedDisk[], resource: string): Copy[] {
  const copies = disks.filter(({ name }) => name === resource).flatMap((disk) => disk.copies);
  return [...new Set(copies.map(({ node }) => node))].map((node) => {
    const own = copies.filter((copy) => copy.node === node);
    const written = own.map(({ writtenAloneKib }) => writtenAloneKib);
    return {
      node,
      inUse: own.some(({ inUse }) => inUse),
      usable: own.every(({ usable }) => usable),
      writtenAloneKib: written.reduce<number | null>(
        (sum, kib) => (sum === null || kib === null ? null : sum + kib),
        0,
      ),
    };
  });
}
