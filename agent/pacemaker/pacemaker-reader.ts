import { z } from "zod";
import { type HelperProgram, startHelperProgram } from "@/agent/helper-program";
import { type CrmMonView, parseCrmMon } from "@/agent/pacemaker/crm-mon";
import { parseXml, type XmlElement } from "@/agent/pacemaker/xml";
import { Mutex } from "@/common/mutex";

const answerSchema = z.union([
  z.object({ digest: z.string(), cib: z.string(), status: z.string() }),
  z.object({ same: z.literal(true) }),
  z.object({ "cib-only": z.literal(true) }),
  z.null(),
]);
type Answer = z.infer<typeof answerSchema>;

/** Pacemaker's status and CIB, read together. */
export interface PacemakerNow {
  status: CrmMonView;
  cib: XmlElement;
}

/** Expired failures and running fencing change the status but not the CIB, so the status is checked again after this time. */
const STATUS_HOLDS_MS = 10_000;
/** If a daemon of Pacemaker hangs, so does the program. After this time it is killed and restarted at once. */
const ANSWER_MS = 4000;
const RESTART_MS = 10_000;

/**
 * Keeps one small program running (`agent/package/pacemaker-reader`) that has Pacemaker's libraries loaded, instead of
 * starting crm_mon and cibadmin for each reading. Where it cannot run (no Python, another release), `read` returns null
 * and the caller starts those.
 */
export class PacemakerReader {
  #helper: HelperProgram | null = null;
  #timer: NodeJS.Timeout | null = null;
  #restartMs = RESTART_MS;
  #closed = false;
  #take: ((answer: Answer | "ended" | "late") => void) | null = null;
  readonly #looking = new Mutex();
  #last: { digest: string; askedAt: number; now: PacemakerNow } | null = null;
  #outdatedAt = Number.NEGATIVE_INFINITY;

  constructor(private readonly program: string) {
    this.#start();
  }

  /**
   * Reads the state at or after this call; an unchanged one is the same object. `isAll`: also reads the status if the CIB
   * is unchanged. Returns null if the program cannot read it. @throws Error if Pacemaker does not answer
   */
  read({ isAll = false } = {}): Promise<PacemakerNow | null> {
    return this.#looking.run(() => this.#look(isAll));
  }

  async #look(isAll: boolean): Promise<PacemakerNow | null> {
    const askedAt = performance.now();
    const last = this.#last;
    const holds = last && last.askedAt > this.#outdatedAt && askedAt - last.askedAt < STATUS_HOLDS_MS;
    const question = holds && !isAll ? "check" : "read";
    const answer = await this.#ask(last ? `${question} ${last.digest}` : "read");
    if (answer === "late" || answer === null) throw new Error("Pacemaker does not answer");
    if (answer === "ended" || "cib-only" in answer) return null;
    if ("same" in answer) {
      if (last && question === "read") last.askedAt = askedAt;
      return last?.now ?? null;
    }
    const now = { status: parseCrmMon(answer.status), cib: parseXml(answer.cib) };
    this.#last = { digest: answer.digest, askedAt, now };
    return now;
  }

  /** The status may have changed without the CIB: the next reading includes it, even if one is running now. */
  outdate(): void {
    this.#outdatedAt = performance.now();
  }

  close(): void {
    this.#closed = true;
    if (this.#timer) clearTimeout(this.#timer);
    this.#helper?.end();
  }

  #ask(question: string): Promise<Answer | "ended" | "late"> {
    const helper = this.#helper;
    if (!helper) return Promise.resolve("ended");
    return new Promise((resolve) => {
      const deadline = setTimeout(() => {
        this.#take?.("late");
        this.#restartMs = 0;
        // Its late answer must not be taken for that to the next question.
        this.#helper = null;
        helper.kill();
      }, ANSWER_MS);
      this.#take = (answer) => {
        clearTimeout(deadline);
        this.#take = null;
        resolve(answer);
      };
      helper.write(question);
    });
  }

  #start(): void {
    this.#helper = startHelperProgram([this.program], {
      line: (text) => this.#take?.(answerSchema.parse(JSON.parse(text))),
      ended: () => {
        this.#helper = null;
        this.#take?.("ended");
        if (!this.#closed) this.#timer = setTimeout(() => this.#start(), this.#restartMs);
        this.#restartMs = RESTART_MS;
      },
    });
  }
}
