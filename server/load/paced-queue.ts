/** Starts background jobs in order, with a pause between starts. A key that is already waiting keeps its place. */
export class PacedQueue {
  readonly #jobs = new Map<string, () => void>();
  #timer: NodeJS.Timeout | null = null;
  #isClosed = false;

  constructor(private readonly pauseMs: () => number) {}

  /** Starts the job at once after a quiet time. Replaces a waiting job of the same key. */
  add(key: string, job: () => void): void {
    this.#jobs.set(key, job);
    if (!this.#timer) this.#startNext();
  }

  remove(key: string): void {
    this.#jobs.delete(key);
  }

  close(): void {
    this.#isClosed = true;
  }

  #startNext(): void {
    this.#timer = null;
    const [next] = this.#jobs;
    if (!next || this.#isClosed) return;
    const [key, job] = next;
    this.#jobs.delete(key);
    this.#timer = setTimeout(() => this.#startNext(), this.pauseMs()).unref();
    job();
  }
}
