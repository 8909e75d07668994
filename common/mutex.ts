/** Runs work one at a time, in the order of the calls. It is not re-entrant: work that waits for `run` of its own mutex hangs. */
export class Mutex {
  #last: Promise<void> = Promise.resolve();

  /** A failure reaches only this caller. The next work starts anyway. */
  async run<Result>(work: () => Promise<Result>): Promise<Result> {
    const result = this.#last.then(work);
    this.#last = result.then(ignore, ignore);
    return result;
  }

  /** Resolves when all work queued so far has ended. Never rejects. */
  idle(): Promise<void> {
    return this.#last;
  }
}

function ignore(): void {}
