import type { z } from "zod";
import { awaitJobs } from "@/agent/jobs/await-jobs";
import { executors } from "@/agent/tasks/executors";
import type { Executor, TaskContext } from "@/agent/tasks/task-context";
import { Mutex } from "@/common/mutex";
import { MESSAGE_BYTES_MAX, MESSAGE_VALUES_MAX, weightOf } from "@/protocol/agent-limits";
import type { agentToConsole } from "@/protocol/agent-messages";
import {
  agentTasks,
  type TaskEnvelope,
  type TaskKind,
  type TaskType,
  taskEnvelopeSchema,
} from "@/protocol/agent-task";
import { phraseOf, problemError } from "@/protocol/phrase";
import { type Phrase, type Problem, toProblem } from "@/protocol/problem";
import { type Step, stepSchema } from "@/protocol/step";
import { isUrgent, TASK_PLACES } from "@/protocol/task-places";
import { bringWithinLimits } from "@/protocol/within-limits";

type TaskEnd = z.infer<(typeof agentToConsole)["task-end"]>;

const KEPT = 200;
/** For what socket.io puts around a message. */
const ENVELOPE_ROOM = 100;

export interface TaskRunnerEvents {
  step(taskId: string, step: Step): void;
  /** Called again if the console sends an ended task again. */
  end(end: TaskEnd, type: TaskType): void;
  /** A task ended that may have changed this server. */
  changed(): void;
  failedUnforeseen(envelope: TaskEnvelope, error: unknown): void;
}

/** Runs tasks, each id only once even if the console sends it again. */
export class TaskRunner {
  readonly #ended = new Map<string, TaskEnd>();
  readonly #running = new Map<string, AbortController>();
  readonly #changing = new Mutex();

  constructor(private readonly events: TaskRunnerEvents) {}

  /** Starts or queues a task, and returns whether it was accepted. */
  take(message: unknown): { accepted: true } | { accepted: false; problem: Problem } {
    try {
      const envelope = taskEnvelopeSchema.parse(message);
      const ended = this.#ended.get(envelope.id);
      if (ended) {
        this.events.end(ended, envelope.type);
        return { accepted: true };
      }
      if (this.#running.has(envelope.id)) return { accepted: true };
      const input = agentTasks[envelope.type].input.parse(envelope.input);
      const places = isUrgent(envelope.type) ? 2 * TASK_PLACES : TASK_PLACES;
      if (this.#running.size >= places) throw problemError({ code: "agent.busy" });
      const stopping = new AbortController();
      this.#running.set(envelope.id, stopping);
      void this.#run(envelope, input, stopping);
      return { accepted: true };
    } catch (error) {
      return { accepted: false, problem: toProblem(error) };
    }
  }

  async #run(envelope: TaskEnvelope, input: unknown, stopping: AbortController): Promise<void> {
    const work = () => this.#execute(envelope, input, stopping);
    const { isParallel, isResultKept = true }: TaskKind = agentTasks[envelope.type];
    const ending = isParallel ? work() : this.#changing.run(work);
    const end = sendable(await ending, envelope.type);
    this.#running.delete(envelope.id);
    if (isResultKept) this.#ended.set(envelope.id, end);
    for (const [oldest] of this.#ended) {
      if (this.#ended.size <= KEPT) break;
      this.#ended.delete(oldest);
    }
    this.events.end(end, envelope.type);
    if (!isParallel) this.events.changed();
  }

  async #execute(envelope: TaskEnvelope, input: unknown, stopping: AbortController): Promise<TaskEnd> {
    const until = performance.now() + envelope.deadlineSeconds * 1000;
    const deadline = setTimeout(() => stopping.abort(late()), envelope.deadlineSeconds * 1000);
    deadline.unref();
    const steps = new StepLine((step) => this.events.step(envelope.id, step));
    const context: TaskContext = {
      step: (code, ...[params]) => steps.begin(phraseOf(code, params)),
      progress: () => {},
      changed: () => this.events.changed(),
      signal: stopping.signal,
      cancelTask: (id) => {
        this.#running.get(id)?.abort(cancelled());
        return this.#running.has(id);
      },
      remainingMs: () => Math.max(0, Math.round(until - performance.now())),
    };
    try {
      const { isParallel }: TaskKind = agentTasks[envelope.type];
      if (!isParallel) await awaitJobs(context);
      // It may have been cancelled in the queue.
      stopping.signal.throwIfAborted();
      const execute = executors[envelope.type] as Executor<TaskType>;
      const result = await execute(input as never, context);
      steps.end(null);
      return { taskId: envelope.id, outcome: "succeeded", result };
    } catch (error) {
      const problem = toProblem(error);
      bringWithinLimits("task-end", { problem });
      if (problem.code === "internal.unexpected") this.events.failedUnforeseen(envelope, error);
      steps.end(problem);
      return { taskId: envelope.id, outcome: "failed", problem };
    } finally {
      clearTimeout(deadline);
    }
  }
}

/** The console drops the connection at a message above these limits. The end would be sent again for ever, and block later ones. */
function sendable(end: TaskEnd, task: TaskType): TaskEnd {
  const json = JSON.stringify(end);
  const isLong = Buffer.byteLength(json) + ENVELOPE_ROOM > MESSAGE_BYTES_MAX;
  if (!isLong && weightOf(json).values + ENVELOPE_ROOM <= MESSAGE_VALUES_MAX) return end;
  const params = { task, place: "task-end", limit: isLong ? MESSAGE_BYTES_MAX : MESSAGE_VALUES_MAX };
  const { problem } = problemError({ code: "task.result-over-limit", params });
  return { taskId: end.taskId, outcome: "failed", problem };
}

const late = () => problemError({ code: "task.deadline" });

const cancelled = () => problemError({ code: "task.cancelled" });

/** The steps of one task: at most one runs at a time. */
class StepLine {
  #current: Step | null = null;

  constructor(private readonly tell: (step: Step) => void) {}

  begin(title: Phrase): void {
    this.end(null);
    this.#current = stepSchema.parse({
      id: title.code.replace(/^task\./, ""),
      title,
      state: "running",
      startedAt: Date.now(),
    });
    this.tell(this.#current);
  }

  end(problem: Problem | null): void {
    if (!this.#current) return;
    this.tell({ ...this.#current, state: problem ? "failed" : "succeeded", endedAt: Date.now(), problem });
    this.#current = null;
  }
}
