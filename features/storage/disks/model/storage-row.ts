import type { Use } from "@/features/storage/disks/model/disk-use";

/** A disk of a cluster: once, also where several nodes see it. */
export interface StorageRow {
  key: string;
  /** What each node calls it (`sdb`); none: it is in the configuration, and in no report. */
  seenBy: { node: string; name: string }[];
  /** No node sees it, although each would report it. */
  missing: boolean;
  /** In /dev/disk/by-id, the one that says most first; as the configuration names it where no node sees it. */
  names: string[];
  /** Bytes; null: unknown. */
  size: number | null;
  /** As the kernel says: disk, part, lvm, mpath, loop, …; null: unknown. */
  type: string | null;
  /** What it is a part of, or made of. */
  on: string[];
  /** File system or another signature; "": none; null: unknown. */
  content: string | null;
  /** `free`: bytes; null: unknown. */
  mounts: { node: string; mountPoint: string; free: number | null }[];
  /** Nodes that cannot write on it. */
  readOnlyOn: string[];
  uses: Use[];
}
