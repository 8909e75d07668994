import { readdir } from "node:fs/promises";
import { dirname, join } from "node:path";
import { requireClusterDisk } from "@/agent/disks/cluster-disks";
import { ifMissing } from "@/common/if-missing";
import type { ClusterDisk } from "@/compiler/editing/cluster-disks";
import type { DataCopy } from "@/features/cures/protocol";
import { problemError } from "@/protocol/phrase";
import { isInDirectory } from "@/protocol/unmounted-data";

/** At the top of the disk. A service never sees half a copy. */
export const STAGE = ".understudy-copy";
export const PARTIAL = "partial";
export const SET_ASIDE = ".understudy-set-aside";
export const NOT_DATA = ["lost+found", ".snapshots", STAGE, SET_ASIDE];

/** The complete copy in the stage, until all of it is in place. */
export const completeName = ({ to }: DataCopy) => encodeURIComponent(to);
const entriesOf = (folder: string) => readdir(folder).catch(ifMissing<string[]>([]));
export const hasData = async (folder: string) =>
  (await entriesOf(folder)).some((name) => !NOT_DATA.includes(name));
export const isUnfinished = async (copy: DataCopy, { mountPoint }: ClusterDisk) =>
  (await entriesOf(join(mountPoint, STAGE))).includes(completeName(copy));

export async function diskOf({ disk: name, from, to }: DataCopy): Promise<ClusterDisk> {
  const disk = await requireClusterDisk(name);
  const { mountPoint } = disk;
  if (!isInDirectory(to, mountPoint) || isInDirectory(dirname(mountPoint), from))
    throw problemError({ code: "cures.not-on-disk", params: { from, to } });
  return disk;
}
