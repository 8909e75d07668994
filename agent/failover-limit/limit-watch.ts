import os from "node:os";
import type { Reporter } from "@/agent/connection/reporter";
import type { EventDelivery } from "@/agent/events/event-delivery";
import { keepFailoverLimits } from "@/agent/failover-limit/keep-limits";
import { log } from "@/agent/log";
import { logReadFailure } from "@/agent/log-read-failure";
import { DebouncedJob } from "@/agent/watch/debounced-job";
import type { ClusterView } from "@/protocol/cluster-view";

interface Parts {
  reporter: Reporter;
  events: EventDelivery;
}

/** Enforces the limits on failovers. Trigger it after each reading of the view; an unchanged view is not judged twice. */
export function limitWatch({ reporter, events }: Parts): Pick<DebouncedJob, "trigger" | "stop"> {
  let judged: ClusterView | null = null;
  const judge = async () => {
    const seen = reporter.view;
    if (!seen || seen === judged) return;
    await keepFailoverLimits(seen, ({ group, threshold }) => {
      log.warn({ group, threshold }, "failed over too often, kept stopped");
      events.record({
        at: Date.now(),
        kind: "failed-over-too-often",
        node: os.hostname(),
        resource: group,
        durationMs: null,
        params: { group, threshold },
      });
    });
    judged = seen;
  };
  const job = new DebouncedJob(judge, logReadFailure("the failovers"), 0);
  return {
    trigger: () => {
      if (reporter.view !== judged) job.trigger();
    },
    stop: () => job.stop(),
  };
}
