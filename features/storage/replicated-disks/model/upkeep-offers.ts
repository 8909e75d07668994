import type { ReplicatedDisk } from "@/features/storage/replicated-disks/protocol";

/** The console changes only disks that it created. */
export const isMadeHere = ({ copies }: ReplicatedDisk): boolean => copies.some(({ setup }) => setup);

/** A change of the settings was interrupted, or a file was edited on one node. */
export const settingsDiffer = ({ copies }: ReplicatedDisk): boolean =>
  new Set(copies.flatMap(({ setup }) => (setup ? [JSON.stringify(setup.settings)] : []))).size > 1;

export const lacksSecret = ({ copies }: ReplicatedDisk): boolean =>
  copies.some(({ setup }) => setup?.secretId === null);

/** The nodes would refuse each other at the next connection. */
export const secretsDiffer = ({ copies }: ReplicatedDisk): boolean =>
  new Set(copies.map(({ setup }) => setup?.secretId).filter((id) => id !== undefined)).size > 1;
