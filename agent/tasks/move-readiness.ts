import { readParsedCib } from "@/agent/pacemaker/live";
import { unreadyCopy } from "@/agent/pacemaker/unready-copy";
import type { XmlElement } from "@/agent/pacemaker/xml";
import { type TaskContext, waitUntil } from "@/agent/tasks/task-context";
import { problemError } from "@/protocol/phrase";
import type { ProblemError } from "@/protocol/problem";

/** The move itself needs most of the task's time. */
const LONGEST_WAIT_SECONDS = 75;

/** Simulates the move with a CIB. null: it would work. */
export type Refusal = (cib: XmlElement) => Promise<ProblemError | null>;

/**
 * Returns when the move would work. Pacemaker learns that a copy has caught up only at the next monitor, while the console
 * shows it at once. So if nothing but the copy's score is in the way, this waits for two monitors.
 * @throws ProblemError `group.copy-not-ready`, or the refusal that would remain with a ready copy
 */
export async function waitUntilMovable(
  { group, node }: { group: string; node: string },
  context: TaskContext,
  refusalOf: Refusal,
  readCib: () => Promise<XmlElement> = readParsedCib,
): Promise<void> {
  const obstacleIn = async (cib: XmlElement) => {
    const refusal = await refusalOf(cib);
    if (!refusal) return null;
    const copy = unreadyCopy(cib, group, node);
    if (!copy) throw refusal;
    const remaining = await refusalOf(copy.caughtUp);
    if (remaining) throw remaining;
    return copy;
  };
  let obstacle = await obstacleIn(await readCib());
  if (!obstacle) return;
  const { clone, monitorSeconds } = obstacle;
  const seconds = Math.min(2 * monitorSeconds + 5, LONGEST_WAIT_SECONDS);
  context.step("task.group.move.wait-for-copy", { clone, node });
  await waitUntil(
    context,
    seconds,
    async () => {
      const cib = await readCib();
      if (unreadyCopy(cib, group, node)?.state !== obstacle?.state) obstacle = await obstacleIn(cib);
      return obstacle === null;
    },
    () => problemError({ code: "group.copy-not-ready", params: { group, node, clone } }),
  );
}
