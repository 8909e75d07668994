import { randomUUID } from "node:crypto";
import type { JobType, TaskInput, TaskResult, TaskType } from "@/protocol/agent-task";
import type { StepProgress } from "@/protocol/job";
import { type Phrase, type Problem, ProblemError, toProblem } from "@/protocol/problem";
import { type Step, stepSchema } from "@/protocol/step";
import type { AgentHub, RunTaskOptions } from "@/server/agents/agent-hub";
import { awaitLateAgents } from "@/server/agents/late-agents";
import { type Cancelled, cancelledProblem } from "@/server/operations/engine/cancelled-problem";
import { stateAfter } from "@/server/operations/engine/operation-problems";
import { type Resumption, RunRecord } from "@/server/operations/engine/run-record";

/** Callers go on after these. If one does not, its step fails. */
const EXPECTED_PROBLEMS = ["cib.changed", "corosync-conf.missing"];

/** A server that takes part in an operation, under the name a person knows. */
export interface Participant {
  name: string;
  serverId: string;
}

export interface StepOptions {
  node?: string;
  section?: Phrase;
}

/** What a check found: all well (with something to say), or a warning or failure with why and remedy. */
export type Finding = Pick<Step, "finding"> &
  Partial<Pick<Step, "why" | "remedy">> & { state: "succeeded" | "warning" | "failed" };

/**
 * One operation while it runs: executors report steps here and reach agents through it. Every change of a
 * step is passed on at once, so that the screen shows it as it happens.
 */
export class OperationRun {
  readonly steps: Step[] = [];
  /** The operation changes nothing. When it is cancelled, it ends before its next check. */
  onlyLooks = false;
  /** Heading of the steps that name no section: a phrase's code, or an object's name. */
  section: string | null = null;
  /** The user who cancelled the operation. */
  cancelledBy: string | null = null;
  /** The console has restarted since it began. */
  readonly isResumed: boolean;
  #stopping = new AbortController();
  /** The cancellation has ended the work once. The rollback that follows must not be cancelled again. */
  #heeded = false;
  #isCompleting = false;
  readonly #record: RunRecord;

  constructor(
    readonly id: string,
    readonly user: string,
    private readonly hub: AgentHub,
    private readonly changed: () => void,
    resumption?: Resumption,
  ) {
    const earlier = resumption?.earlier;
    this.isResumed = Boolean(earlier);
    this.#record = new RunRecord(this, resumption);
    this.steps.push(...(earlier?.steps.filter(({ endedAt }) => endedAt !== null) ?? []));
    this.cancelledBy = earlier?.cancelledBy ?? null;
    if (this.cancelledBy) this.#stopping.abort();
  }

  /** Ends the operation at the next point where this is safe. */
  cancel(by: string): void {
    this.cancelledBy ??= by;
    this.changed();
    this.#stopping.abort();
    // The job's node records the cancellation too.
    this.#record.save().catch(() => {});
  }

  /** Work that must not end halfway: a cancellation takes effect after it. */
  async complete<T>(work: () => Promise<T>): Promise<T> {
    const wasCompleting = this.#isCompleting;
    this.#isCompleting = true;
    try {
      return await work();
    } finally {
      this.#isCompleting = wasCompleting;
    }
  }

  /** A point where the operation may end. @throws ProblemError `cancelled.…`, once, if it was cancelled */
  mayEnd(cancelled: Cancelled): void {
    if (this.cancelledBy !== null && !this.#heeded && !this.#isCompleting) throw this.#heed(cancelled);
  }

  /** A task that ends when the operation is cancelled: it only waits, or it cleans up after itself. */
  async wait<T extends TaskType>(
    on: Participant,
    type: T,
    input: TaskInput<T>,
    deadlineSeconds: number,
    cancelled: Cancelled,
  ): Promise<TaskResult<T>> {
    if (this.#isCompleting) return this.task(on, type, input, deadlineSeconds);
    this.mayEnd(cancelled);
    return this.#cancellable(cancelled, (signal) => this.task(on, type, input, deadlineSeconds, signal));
  }

  /** Work that a resumed operation must not repeat. Its result must be JSON, and its name unique in the operation. */
  once<T>(name: string, work: () => Promise<T>): Promise<T> {
    return this.#record.once(name, work);
  }

  /** Before a rollback with jobs, which would make the operation resumable again. */
  stopResuming(): Promise<void> {
    return this.#record.abandon();
  }

  /** Like `once`, for work with names of its own. Parts cannot run side by side. */
  part(name: string, work: () => Promise<void>): Promise<void> {
    return this.once(name, () => this.#record.within(name, work));
  }

  /**
   * A task without a deadline, whose progress the running step shows (docs/internals/jobs.md).
   * @param options `cancelled`: it can be cancelled. `key`: tells jobs of the same type and node apart
   */
  job<T extends JobType>(
    on: Participant,
    type: T,
    input: TaskInput<T>,
    { cancelled, key = "" }: { cancelled?: Cancelled; key?: string } = {},
  ): Promise<TaskResult<T>> {
    const name = `job ${on.serverId} ${type} ${key}`;
    return this.once(`result of ${name}`, async () => {
      const isResumed = this.#record.wasDone(name);
      if (cancelled && !isResumed) this.mayEnd(cancelled);
      this.#record.jobBegins(on.serverId);
      const id = await this.once(name, async () => randomUUID());
      if (isResumed) await this.#record.save();
      const job = { id, isResumed, onProgress: (progress: StepProgress) => this.#show(on, progress) };
      if (!cancelled || this.#isCompleting) return this.#send(on, type, input, { job });
      return this.#cancellable(cancelled, (signal) => this.#send(on, type, input, { job, signal }));
    });
  }

  /** Shows a step before it begins. */
  announce(title: Phrase, { node, section }: { node: string; section: string }): void {
    this.steps.push(stepSchema.parse({ id: randomUUID(), section, title, node, state: "waiting" }));
    this.changed();
  }

  /** Ends announced steps that will not begin. */
  skipAnnounced(): void {
    for (const [index, step] of this.steps.entries())
      if (step.state === "waiting") this.steps[index] = { ...step, state: "skipped" };
    this.changed();
  }

  /** A step that is work: ends succeeded, or failed with the problem, which goes on to the caller. */
  async step<T>(title: Phrase, options: StepOptions, work: () => Promise<T>): Promise<T> {
    if (this.onlyLooks) this.mayEnd({ leaves: "cancelled.looked" });
    const step = this.#begin(title, options);
    try {
      const result = await work();
      this.#end(step, { state: "succeeded" });
      return result;
    } catch (thrown) {
      const problem = toProblem(thrown);
      await this.#record.failed();
      this.#end(step, { state: stateAfter(problem), problem });
      throw thrown;
    }
  }

  /** A step that is a check: its finding is its result; what it throws is a failed check, not an end. */
  async check(title: Phrase, options: StepOptions, work: () => Promise<Finding>): Promise<void> {
    if (this.onlyLooks) this.mayEnd({ leaves: "cancelled.looked" });
    const step = this.#begin(title, options);
    try {
      this.#end(step, await work());
    } catch (thrown) {
      this.#end(step, { state: "failed", problem: toProblem(thrown) });
    }
  }

  /** A task on an agent; problems name the node. The agent's own steps are not shown: ours say what it does. */
  async task<T extends TaskType>(
    on: Participant,
    type: T,
    input: TaskInput<T>,
    deadlineSeconds = 60,
    signal?: AbortSignal,
  ): Promise<TaskResult<T>> {
    return this.#send(on, type, input, { deadlineSeconds, ...(signal ? { signal } : {}) });
  }

  isConnected(participant: Participant): boolean {
    return this.hub.isConnected(participant.serverId);
  }

  awaitLateAgents(participants: readonly Participant[]): Promise<void> {
    const silent = participants.filter((each) => !this.isConnected(each)).map(({ serverId }) => serverId);
    return awaitLateAgents(this.hub, silent);
  }

  /** There to be updated, whether it and the console understand each other otherwise or not. */
  isReachable(participant: Participant): boolean {
    return this.hub.isReachable(participant.serverId);
  }

  async #send<T extends TaskType>(
    on: Participant,
    type: T,
    input: TaskInput<T>,
    options: RunTaskOptions,
  ): Promise<TaskResult<T>> {
    try {
      return await this.hub.runTask(on.serverId, type, input, options);
    } catch (thrown) {
      const problem = toProblem(thrown);
      if (!EXPECTED_PROBLEMS.includes(problem.code)) await this.#record.failed();
      throw new ProblemError({ ...problem, detail: { node: on.name, ...problem.detail } }, { cause: thrown });
    }
  }

  async #cancellable<T>(cancelled: Cancelled, work: (signal: AbortSignal) => Promise<T>): Promise<T> {
    const { signal } = this.#stopping;
    try {
      return await work(signal);
    } catch (thrown) {
      const problem = toProblem(thrown);
      if (problem.code !== "task.cancelled" || !signal.aborted) throw thrown;
      throw this.#heed(cancelled, problem);
    }
  }

  #show(on: Participant, progress: StepProgress): void {
    this.#record.keepFresh();
    const running = this.steps.filter(({ state }) => state === "running");
    const step = running.findLast(({ node }) => node === on.name) ?? running.at(-1);
    if (!step) return;
    this.steps[this.steps.indexOf(step)] = { ...step, progress };
    this.changed();
  }

  #heed(cancelled: Cancelled, problem?: Problem): ProblemError {
    this.#heeded = !this.onlyLooks;
    this.#stopping = new AbortController();
    return cancelledProblem(cancelled, this.cancelledBy ?? this.user, problem);
  }

  #begin(title: Phrase, { node, section }: StepOptions): Step {
    const step = stepSchema.parse({
      id: randomUUID(),
      section: section?.code ?? this.section,
      title,
      node: node ?? null,
      state: "running",
      startedAt: Date.now(),
    });
    const announced = this.steps.findIndex(
      (each) => each.state === "waiting" && each.title.code === title.code && each.node === step.node,
    );
    if (announced < 0) this.steps.push(step);
    else this.steps[announced] = step;
    this.changed();
    return step;
  }

  #end(step: Step, outcome: Partial<Step>): void {
    const index = this.steps.findIndex(({ id }) => id === step.id);
    this.steps[index] = { ...step, ...outcome, endedAt: Date.now() };
    this.changed();
  }
}
