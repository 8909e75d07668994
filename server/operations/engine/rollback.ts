import { type Problem, ProblemError, toProblem } from "@/protocol/problem";

/**
 * A node is missing after a restart in maintenance. Nothing may be rolled back then: that would end the maintenance, and
 * the other nodes would start the missing node's resources a second time.
 */
export const isLeftInMaintenance = (thrown: unknown): boolean =>
  toProblem(thrown).code === "engine.left-in-maintenance";

class NotRolledBack extends ProblemError {}

/** The steps to undo if a change fails: in reverse order, each one even if another fails. */
export class Rollback {
  readonly #undo: (() => Promise<unknown>)[] = [];

  get isEmpty(): boolean {
    return this.#undo.length === 0;
  }

  add(undo: () => Promise<unknown>): void {
    this.#undo.push(undo);
  }

  /** The change is complete: a later failure undoes nothing. */
  clear(): void {
    this.#undo.length = 0;
  }

  /** Undoes everything. Answers the given error, with the failures of the rollback in its details. */
  async after(thrown: unknown): Promise<unknown> {
    const failed = await this.#undoAll();
    return failed.length === 0 ? thrown : withFailures(toProblem(thrown), failed, thrown);
  }

  /** Like `after`, if these steps also remove whatever the rollback of a failed part has left. */
  afterPart(thrown: unknown): Promise<unknown> {
    return thrown instanceof NotRolledBack && thrown.cause
      ? this.afterPart(thrown.cause)
      : this.after(thrown);
  }

  /** Undoes everything, as a part of a larger rollback. @throws the first failure, with the others in its details */
  async run(): Promise<void> {
    const [first, ...others] = await this.#undoAll();
    if (first) throw withFailures(first, others);
  }

  async #undoAll(): Promise<Problem[]> {
    const failed: Problem[] = [];
    for (const undo of this.#undo.splice(0).reverse())
      await undo().catch((error) => {
        if (isLeftInMaintenance(error)) throw error;
        failed.push(toProblem(error));
      });
    return failed;
  }
}

function withFailures({ detail, ...problem }: Problem, failed: Problem[], cause?: unknown): ProblemError {
  const lines = failed.flatMap(({ message, detail: { text } }) => [`Not rolled back: ${message}`, text]);
  const text = [detail.text, ...lines].filter(Boolean).join("\n");
  return new NotRolledBack({ ...problem, detail: { ...detail, ...(text && { text }) } }, { cause });
}
