import type { Placement } from "@/features/storage/synced-folders/protocol";
import type { Mounts } from "@/features/storage/synced-folders/protocol-safety";

const WITHOUT_DATA = /^(tmpfs|ramfs|overlay|proc|sysfs|devtmpfs|devpts) /;

/** Whether a node's file systems keep it from taking over. Accepted ones count as a copy only if no other node is current. */
export function lacksCopy(
  node: string,
  directory: string,
  { changes, isUnproven, failure }: Mounts,
  placement: Placement | null,
): boolean {
  const isActive = placement?.active === node;
  // The last active node still has the newest files if it has one more mount, or lacks one that a service made.
  const hasLostData = changes.some(
    ({ path, expected }) =>
      !isActive || path === directory || (expected !== null && !WITHOUT_DATA.test(expected)),
  );
  const hasRival = placement !== null && (!isActive || placement.current.length > 0);
  return failure !== undefined || hasLostData || (isUnproven && hasRival);
}
