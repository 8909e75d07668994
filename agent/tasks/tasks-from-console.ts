import type { ConsoleLink } from "@/agent/connection/console-link";
import type { HostWatch } from "@/agent/host/host-watch";
import { log } from "@/agent/log";
import type { TaskEndDelivery } from "@/agent/tasks/task-end-delivery";
import { TaskRunner } from "@/agent/tasks/task-runner";
import type { ViewWatch } from "@/agent/watch/view-watch";

interface Parts {
  link: ConsoleLink;
  taskEnds: TaskEndDelivery;
  view: ViewWatch;
  host: HostWatch;
}

/** Runs the console's tasks, reports their steps and ends, and reads again what they may have changed. */
export const tasksFromConsole = ({ link, taskEnds, view, host }: Parts): TaskRunner =>
  new TaskRunner({
    step: (taskId, step) => link.tell("task-step", { taskId, step }),
    end: (end, type) => {
      log.info({ taskId: end.taskId, type, outcome: end.outcome }, "task ended");
      taskEnds.add(end);
      view.trigger();
    },
    changed: () => host.trigger(),
    failedUnforeseen: ({ id, type }, error) =>
      log.error({ taskId: id, type, err: error }, "task failed unforeseen"),
  });
