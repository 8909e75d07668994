import type { ClusterState } from "@/protocol/console-state";
import { canFence, type FenceTest, isProven } from "@/protocol/fencing";

type Fencing = Pick<ClusterState, "nodes" | "fencing">;

/**
 * Fence devices that have fenced a node, which proves more than any test. Only if no other device can fence that node, because
 * Pacemaker does not say which one it used, and only if the definition has not changed since (`changedAt`).
 */
export function provenByFencing(
  { nodes, fencing }: Fencing,
  changedAt: number,
): { device: string; test: FenceTest }[] {
  // The device may have failed, and the watchdog have followed.
  if (fencing.watchdog) return [];
  return Object.values(fencing.devices).flatMap(({ name: device, plugs, test }) => {
    if (isProven(test)) return [];
    const worked = fencing.history.find(({ target, status, action, delegate, at }) => {
      if (status !== "success" || action === "on" || !canFence(plugs, target)) return false;
      // No device is used when a person confirms that a node is off, or when a node resets itself.
      if (delegate === null || delegate === target || !(delegate in nodes)) return false;
      const able = Object.values(fencing.devices).filter((each) => canFence(each.plugs, target));
      return able.length === 1 && at !== null && at > Math.max(changedAt, test?.at ?? 0);
    });
    if (!worked?.delegate || worked.at === null) return [];
    const { delegate: from, target, at } = worked;
    const answers = [{ from, target, power: "off" as const, text: "", tookMs: null }];
    return [{ device, test: { at, by: from, answers } }];
  });
}
