import { poll } from "@/common/poll";
import type { ClusterState } from "@/protocol/console-state";
import { problemError } from "@/protocol/phrase";

/** A reading that takes longer is given up by its agent, which then falls silent: nothing is to be waited for. */
const VIEW_WITHIN_MS = 10_000;
const LOOK_EVERY_MS = 50;

type Seen = Pick<ClusterState, "name" | "state" | "seenBy" | "quorum">;

/**
 * The node whose view a quorate cluster is told from: asked where it is commanded. null: it has no quorum, or no such
 * cluster is known. A view that is overdue holds again in a moment as a rule, and an engine that has just started is
 * seen in a moment: both are waited for, so that nobody is told of a quorum that is missing where only the word of it is.
 * @param waiting is given the wait, where there is one, so that it can be shown
 * @throws ProblemError `cluster.not-known` when no view holds in that time
 */
export async function commandNode(
  state: () => Seen | null,
  waiting: (wait: () => Promise<Seen | null>) => Promise<Seen | null> = (wait) => wait(),
  withinMs: number = VIEW_WITHIN_MS,
): Promise<string | null> {
  const now = state();
  const seen = now && !isReported(now) ? await waiting(() => untilReported(now.name, state, withinMs)) : now;
  return seen?.quorum?.quorate ? seen.seenBy : null;
}

/** A node vouches for its state, or all of them say that it is stopped. */
const isReported = ({ seenBy, state }: Seen) => seenBy !== null || state === "down";

async function untilReported(
  cluster: string,
  state: () => Seen | null,
  withinMs: number,
): Promise<Seen | null> {
  const reported = () => {
    const seen = state();
    return !seen || isReported(seen) ? seen : false;
  };
  const seen = await poll(reported, { withinMs, everyMs: LOOK_EVERY_MS });
  if (seen === false) throw notKnown(cluster);
  return seen;
}

const notKnown = (cluster: string) => problemError({ code: "cluster.not-known", params: { cluster } });
