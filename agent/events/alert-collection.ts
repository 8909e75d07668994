import { emptyAlertInbox } from "@/agent/events/alert-inbox";
import type { EventDelivery } from "@/agent/events/event-delivery";
import type { EventSpool, NewEvent } from "@/agent/events/spool";
import type { ControllerWaker } from "@/agent/fencing/controller-waker";
import { log } from "@/agent/log";
import { logReadFailure } from "@/agent/log-read-failure";
import { DebouncedJob } from "@/agent/watch/debounced-job";

interface Parts {
  spool: EventSpool;
  events: EventDelivery;
  waker: ControllerWaker;
  /** Called after Pacemaker left alerts. */
  pacemakerChanged: () => void;
}

/** Turns the alerts that Pacemaker left into events. */
export function alertCollection({ spool, events, waker, pacemakerChanged }: Parts): DebouncedJob {
  const append = (event: NewEvent) => {
    if (event.kind === "node-lost")
      waker
        .nodeLost(event.at)
        .then(
          (signals) => signals > 0 && log.info({ signals }, "woke Pacemaker's controller"),
          logReadFailure("the state of Pacemaker's controller"),
        );
    spool.append(event);
  };
  return new DebouncedJob(
    async () => {
      if ((await emptyAlertInbox({ append })) === 0) return;
      pacemakerChanged();
      events.trigger();
    },
    logReadFailure("the alerts"),
    10,
  );
}
