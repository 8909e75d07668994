import { whileLocked } from "@/agent/while-locked";
import type { Snapshot, StoreFacts } from "@/features/storage/snapshots/protocol";

export const SLOW = { timeoutMs: 120_000 };

/** The snapshots of one disk on this server, as they were when it was opened. */
export interface Store {
  facts: StoreFacts;
  /** Returns the snapshot's whole name. Only a classic LVM snapshot needs the size. */
  take(name: string, sizeMib: number): Promise<string>;
  remove(name: string): Promise<void>;
  /** Mounts it read-only. */
  mount(name: string, folder: string): Promise<void>;
  /** Whether a rollback can write to the disk from this server. */
  isWritable(): Promise<boolean>;
  /** The disk is not mounted. `isUnfinished`: its blocks must still be copied. */
  rollBack(name: string): Promise<{ isUnfinished: boolean }>;
}

/** The hook of one snapshot must not thaw the disk for another, and a schedule must not delete what a rollback is about to pin. */
export const whileStoreLocked = <T>(resource: string, work: () => Promise<T>): Promise<T> =>
  whileLocked(`${resource}@take`, work);

export const READ_ONLY = "ro,nosuid,nodev,noexec";

/** Snapshots of other tools count as manual, so they are never deleted by a schedule. */
export function purposeOf(name: string): Snapshot["purpose"] {
  if (name.startsWith("split-brain-")) return "split-brain";
  return (
    (/(scheduled|transfer|before-rollback|before-switch)-\d{8}T\d{6}Z$/.exec(
      name,
    )?.[1] as Snapshot["purpose"]) ?? "manual"
  );
}
