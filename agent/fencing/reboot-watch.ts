import type { Reporter } from "@/agent/connection/reporter";
import type { EventDelivery } from "@/agent/events/event-delivery";
import { switchOn } from "@/agent/fencing/switch-on";
import { UnfinishedReboot } from "@/agent/fencing/unfinished-reboot";
import { log } from "@/agent/log";
import { paths } from "@/agent/paths";
import { DebouncedJob } from "@/agent/watch/debounced-job";

/** Finishes an interrupted reboot of the other node. Trigger it after each reading of the view. */
export function rebootWatch({
  reporter,
  events,
}: {
  reporter: Reporter;
  events: EventDelivery;
}): DebouncedJob {
  const reboot = new UnfinishedReboot(paths.unfinishedReboot, async (node) => {
    if (!(await switchOn(node))) return;
    log.warn({ node }, "switched on the other node: its fencing was interrupted");
    events.record({
      at: Date.now(),
      kind: "switched-on",
      node,
      resource: null,
      durationMs: null,
      params: {},
    });
  });
  return new DebouncedJob(
    async () => {
      if (reporter.view) await reboot.follow(reporter.view, Date.now());
    },
    (error) => log.warn({ err: error }, "the reboot of the other node could not be noted or finished"),
    0,
  );
}
