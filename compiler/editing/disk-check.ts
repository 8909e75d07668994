import { healthChecksOf, withHealthChecks } from "@/compiler/editing/health-checks";
import { valuesOf } from "@/compiler/editing/name-values";
import type { Primitive } from "@/protocol/cib-model/primitives";

/** Storage may hold back I/O for about two minutes while it fails over itself. */
const TIMEOUT_SECONDS = 150;
/** Reads a block past the cache. The next depth writes a file, and would fail on a full disk. */
const READS_DEVICE = 10;

/**
 * Whether it mounts a block device, and has only the check that never touches it. Not for DRBD, which may suspend I/O until a
 * person acts: a timeout would then fence the node with the only current copy. The guard of replicated disks watches those.
 */
export function lacksDiskCheck(primitive: Primitive): boolean {
  if (
    primitive.type !== "Filesystem" ||
    !/^\/dev\/(?!drbd)/.test(valuesOf(primitive.instanceAttributes).device ?? "")
  )
    return false;
  const { looksAlive, isAlive } = healthChecksOf(primitive, undefined);
  return looksAlive !== null && isAlive === null;
}

/** Makes a mount fail if its disk hangs. Other resources stay as they are. */
export function withDiskCheck(primitive: Primitive): Primitive {
  if (!lacksDiskCheck(primitive)) return primitive;
  const { looksAlive } = healthChecksOf(primitive, undefined);
  // Pacemaker needs different intervals.
  const seconds = looksAlive?.seconds === 30 ? 31 : 30;
  return withHealthChecks(primitive, {
    looksAlive,
    isAlive: { seconds, timeoutSeconds: TIMEOUT_SECONDS, depth: READS_DEVICE },
  });
}
