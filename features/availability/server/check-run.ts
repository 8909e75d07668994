import { Agent } from "node:http";
import { Mutex } from "@/common/mutex";
import type { ServiceCheck } from "@/features/availability/protocol";
import { askForConnection, askForPage } from "@/server/ask-service";

export const ANSWER_WITHIN_MS = 5000;
const WATCH_EVERY_MS = 250;
/** After such a pause of the console, a request's deadline may pass before its answer is read. */
const STALLED_MS = 750;

const agent = new Agent({ keepAlive: false });

/** Asks one service at its interval. Requests do not wait for each other, but their results are passed on in order. */
export class CheckRun {
  readonly #timer: NodeJS.Timeout;
  readonly #results = new Mutex();
  #isStopped = false;

  /** `take` gets the time of the request, and whether it was answered; null: unknown. */
  constructor(
    readonly check: ServiceCheck,
    private readonly take: (at: number, up: boolean | null) => void,
  ) {
    this.#timer = setInterval(() => this.#ask(), check.everySeconds * 1000);
    this.#ask();
  }

  stop(): void {
    this.#isStopped = true;
    clearInterval(this.#timer);
  }

  #ask(): void {
    const at = Date.now();
    const answer = ask(this.check);
    void this.#results.run(async () => {
      const up = await answer;
      if (!this.#isStopped) this.take(at, up);
    });
  }
}

async function ask({ address, port, path }: ServiceCheck): Promise<boolean | null> {
  let awakeAt = performance.now();
  let hasStalled = false;
  const watch = () => {
    hasStalled ||= performance.now() - awakeAt > STALLED_MS;
    awakeAt = performance.now();
  };
  const timer = setInterval(watch, WATCH_EVERY_MS);
  const asked =
    path === null
      ? askForConnection({ address, port })
      : askForPage({ address, port, path }, agent, ANSWER_WITHIN_MS);
  const up = await asked.catch(() => null);
  clearInterval(timer);
  watch();
  return !up && hasStalled ? null : up;
}
