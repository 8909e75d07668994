import { poll } from "@/common/poll";
import type { TaskInput, TaskResult, TaskType } from "@/protocol/agent-task";
import type { JobProgress } from "@/protocol/job";
import type { ParamsArgument, PhraseCode } from "@/protocol/phrase";
import type { ProblemError } from "@/protocol/problem";

/** What an executor may use besides its input. */
export interface TaskContext {
  /** Begins a step, which the console shows, and ends the previous one as succeeded. */
  step<Code extends PhraseCode & `task.${string}`>(code: Code, ...params: ParamsArgument<Code>): void;
  /** How far a job is. It may be called often. */
  progress(progress: JobProgress): void;
  /** For a parallel task: the server has changed, and is read again. */
  changed(): void;
  /** Aborted at the task's deadline and when the console cancels the task. The reason is the problem to throw. */
  signal: AbortSignal;
  /** Cancels another task. Returns false if it has ended or is unknown. */
  cancelTask(id: string): boolean;
  /** Milliseconds until the deadline, rounded: child-process timeouts must be integers. */
  remainingMs(): number;
}

export type Executor<T extends TaskType> = (
  input: TaskInput<T>,
  context: TaskContext,
) => Promise<TaskResult<T>>;

/**
 * Calls `found` every 200 ms until it returns something other than false.
 * @throws the problem of `late` after `seconds`, `task.deadline` or `task.cancelled`
 */
export async function waitUntil<R>(
  context: TaskContext,
  seconds: number,
  found: () => Promise<R | false>,
  late: () => ProblemError | Promise<ProblemError>,
): Promise<R> {
  const look = async () => {
    const answer = await found();
    if (answer === false && context.signal.aborted) throw context.signal.reason;
    return answer;
  };
  const answer = await poll(look, { withinMs: seconds * 1000, everyMs: 200 });
  if (answer === false) throw await late();
  return answer;
}
