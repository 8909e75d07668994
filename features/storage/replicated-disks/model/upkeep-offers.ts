import type { ReplicatedDisk } from "@/features/storage/replicated-disks/protocol";

/** The console changes only disks that it created. */
export const isMadeHere = ({ copies }: ReplicatedDisk): boolean => copies.some(({ setup }) => setup);

/** The nodes would refuse each other at the next connection. */
export const secretsDiffer = ({ copies }: ReplicatedDisk): boolean =>
  new Set(copies.map(({ setup }) => setup?.secretId).filter((id) => id !== undefined)).size > 1;
