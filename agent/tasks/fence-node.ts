import { readQuorum } from "@/agent/corosync/quorum-tool";
import { resetsWithoutQuorum } from "@/agent/fencing/sbd-service";
import { ownName } from "@/agent/own-name";
import { unknownNode } from "@/agent/pacemaker/cib-changes";
import { readCrmMon } from "@/agent/pacemaker/live";
import { devicesFor, fenceNode as fence } from "@/agent/pacemaker/stonith-admin";
import type { Executor } from "@/agent/tasks/task-context";
import { problemError } from "@/protocol/phrase";

export const fenceNode: Executor<"node.fence"> = async ({ node, action, seconds }, context) => {
  // Pacemaker's fencer does not check quorum, and the console's view may be from before a split.
  const requireQuorum = async (): Promise<void> => {
    if (action !== "on" && !(await readQuorum()).quorate)
      throw problemError({ code: "fence.no-quorum", params: { node, through: ownName.now } });
  };
  await requireQuorum();
  const view = await readCrmMon();
  if (!view.nodes.some(({ name }) => name === node)) throw unknownNode(node);
  const params = { node };
  if (node === ownName.now) throw problemError({ code: "fence.itself", params });
  if (!view.fencingEnabled) throw problemError({ code: "fence.disabled", params });
  context.step("task.node.fence.devices", { node });
  // Only the node itself lists its watchdog as a device.
  const byWatchdog = action === "reboot" && (await resetsWithoutQuorum());
  if (!byWatchdog && (await devicesFor(node)).length === 0)
    throw problemError({ code: "fence.no-device", params });
  // A device can take seconds to list its nodes.
  await requireQuorum();
  context.step("task.node.fence.fence", { node, action });
  const began = performance.now();
  await fence(node, action, seconds);
  return { tookMs: Math.round(performance.now() - began) };
};
