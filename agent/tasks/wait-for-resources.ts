import { ClusterIdle } from "@/agent/pacemaker/cluster-idle";
import { isOnline } from "@/agent/pacemaker/is-online";
import { readCrmMon } from "@/agent/pacemaker/live";
import { failureOf, heldBack } from "@/agent/tasks/given-up";
import { type Executor, waitUntil } from "@/agent/tasks/task-context";
import { problemError } from "@/protocol/phrase";

/** Waits until resources run or are stopped. Fails as soon as the cluster has nothing left to do, not at the timeout. */
export const waitForResources: Executor<"resources.wait"> = async (
  { active, inactive, seconds },
  context,
) => {
  const started = performance.now();
  const idle = new ClusterIdle();
  let left: string[] = [];
  return waitUntil(
    context,
    seconds,
    async () => {
      const isIdle = idle.isSure;
      const view = await readCrmMon();
      const settled = (name: string, wanted: boolean) => {
        const all = view.resources.filter((resource) => resource.name === name);
        return wanted
          ? all.some((each) => isOnline(each) && !each.pending)
          : all.every(({ active: runs, pending }) => !runs && !pending);
      };
      left = [
        ...active.filter((name) => !settled(name, true)),
        ...inactive.filter((name) => !settled(name, false)),
      ];
      if (left.length === 0) return { waitedMs: Math.round(performance.now() - started) };
      const awaited = view.resources.filter(({ name }) => left.includes(name));
      // An idle cluster proves nothing about unmanaged resources: Pacemaker may still probe them on a node that came back.
      const gaveUp = isIdle && awaited.every(({ managed }) => managed);
      const failure = gaveUp || awaited.some(({ blocked }) => blocked) ? failureOf(view, left) : null;
      if (failure) throw failure;
      if (gaveUp) throw heldBack(left);
      return false;
    },
    () => problemError({ code: "resources.not-settled", params: { resources: left.join(", "), seconds } }),
  );
};
