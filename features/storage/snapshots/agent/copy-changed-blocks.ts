import { constants } from "node:fs";
import { type FileHandle, open } from "node:fs/promises";
import { BLOCK, blockWith, recordIn } from "@/features/storage/snapshots/agent/rollback-record";
import { problemError } from "@/protocol/phrase";

const READ_BYTES = 1024 ** 2;
/** Both keep the flush short that precedes closing the device. */
const CHECKPOINT = { ms: 500, writtenBytes: 32 * 1024 ** 2 };

export interface BlockCopy {
  snapshot: string;
  /** The snapshot's device. */
  source: string;
  target: string;
}

/** Marks the target as half restored. An interrupted rollback to the same snapshot keeps its offset. */
export const beginCopy = (copy: BlockCopy, total: number): Promise<void> =>
  whileOpen(copy, async (_, target) => {
    if (recordIn(String(await firstBlockOf(target)))?.snapshot !== copy.snapshot)
      await commit(target, blockWith({ snapshot: copy.snapshot, done: BLOCK, total }));
  });

/**
 * Makes a marked device equal to its snapshot, from the recorded offset on. It writes only blocks that differ: the snapshot
 * already holds those, so it cannot fill up. Returns false if `mayContinue` has stopped it at a checkpoint.
 */
export const copyChangedBlocks = (
  copy: BlockCopy,
  mayContinue: (progress: { done: number; total: number }) => Promise<boolean>,
): Promise<boolean> =>
  whileOpen(copy, async (source, target) => {
    const [superblock, first] = [await firstBlockOf(source), await firstBlockOf(target)];
    if (first.equals(superblock)) return true;
    const record = recordIn(String(first));
    if (record?.snapshot !== copy.snapshot) throw problemError({ code: "snapshot.rollback-superseded" });
    const [wanted, present] = [Buffer.alloc(READ_BYTES), Buffer.alloc(READ_BYTES)];
    for (let { done, total } = record; done < total; ) {
      if (!(await mayContinue({ done, total }))) return false;
      const until = performance.now() + CHECKPOINT.ms;
      let written = 0;
      do {
        const length = Math.min(READ_BYTES, total - done);
        const [old, now] = await Promise.all([
          read(source, wanted.subarray(0, length), done),
          read(target, present.subarray(0, length), done),
        ]);
        for (const [from, to] of differences(old, now)) {
          await write(target, old.subarray(from, to), done + from);
          written += to - from;
        }
        done += length;
      } while (done < total && written < CHECKPOINT.writtenBytes && performance.now() < until);
      await commit(target, blockWith({ ...record, done }));
    }
    await commit(target, superblock);
    return true;
  });

/** Ranges of whole blocks. */
function* differences(one: Buffer, other: Buffer): Generator<[number, number]> {
  const endOf = (at: number) => Math.min(one.length, at + BLOCK);
  for (let at = 0; at < one.length; at += BLOCK) {
    const from = at;
    while (at < one.length && one.compare(other, at, endOf(at), at, endOf(at)) !== 0) at = endOf(at);
    if (at > from) yield [from, at];
  }
}

/** Writes the first block after everything that it vouches for. */
async function commit(target: FileHandle, block: Buffer): Promise<void> {
  await target.sync();
  await write(target, block, 0);
  await target.sync();
}

const firstBlockOf = (device: FileHandle) => read(device, Buffer.alloc(BLOCK), 0);

/** A read ends early before a bad sector. */
async function read(device: FileHandle, buffer: Buffer, at: number): Promise<Buffer> {
  const { bytesRead } = await device.read(buffer, 0, buffer.length, at);
  if (bytesRead < buffer.length) throw new Error(`Byte ${at + bytesRead} cannot be read.`);
  return buffer;
}

async function write(device: FileHandle, buffer: Buffer, at: number): Promise<void> {
  const { bytesWritten } = await device.write(buffer, 0, buffer.length, at);
  if (bytesWritten < buffer.length) throw new Error(`Byte ${at + bytesWritten} cannot be written.`);
}

/** O_EXCL fails while the target is mounted. */
async function whileOpen<T>(
  copy: BlockCopy,
  work: (source: FileHandle, target: FileHandle) => Promise<T>,
): Promise<T> {
  const source = await open(copy.source, "r");
  try {
    const target = await open(copy.target, constants.O_RDWR | constants.O_EXCL);
    return await work(source, target).finally(() => target.close());
  } finally {
    await source.close();
  }
}
