import { z } from "zod";

// During a rollback, its record replaces the superblock. So nobody can mount the disk, and the record follows it to other nodes.

/** Holds the superblock of ext4 and of XFS. */
export const BLOCK = 4096;
const MAGIC = "Understudy is rolling this disk back: ";

/** All bytes before `done`, except the first block, equal the snapshot. */
const recordSchema = z.object({ snapshot: z.string(), done: z.number().min(BLOCK), total: z.number() });
export type RollbackRecord = z.infer<typeof recordSchema>;

/** The text fits into one sector, which a disk writes whole or not at all. */
export function blockWith(record: RollbackRecord): Buffer {
  const block = Buffer.alloc(BLOCK);
  block.write(MAGIC + JSON.stringify(record));
  return block;
}

/** null also if fsck has put a superblock behind the text: it has changed other blocks too. */
export function recordIn(block: string): RollbackRecord | null {
  const [, text] = new RegExp(`^${MAGIC}([ -~]+)\0+$`).exec(block) ?? [];
  return text ? recordSchema.parse(JSON.parse(text)) : null;
}
