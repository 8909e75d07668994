import { randomUUID } from "node:crypto";
import { readFile } from "node:fs/promises";
import { ifMissing } from "@/common/if-missing";
import { placesOf } from "@/features/storage/synced-folders/agent/places";
import type { Side } from "@/features/storage/synced-folders/model/plan";
import {
  type Answer,
  answerSchema,
  type Loss,
  type Question,
} from "@/features/storage/synced-folders/protocol-safety";

/** Services go on writing while a person decides. An answer still holds if the loss has grown by this factor. */
const TOLERANCE = 1.1;

export const readAnswer = async (id: string, question: string): Promise<Answer | null> =>
  answerSchema.nullable().parse(await readFile(placesOf(id).answer(question), "utf8").catch(ifMissing(null)));

/** The open questions about one peer. Every round plans again, so a question ends by itself when the files are back. */
export class Questions {
  readonly #asked = new Map<Side, Question>();

  about(side: Side, loss: Loss): Question {
    const before = this.#asked.get(side);
    const isSame =
      before &&
      loss.deleted <= before.deleted * TOLERANCE + before.replaced * (TOLERANCE - 1) &&
      loss.deleted + loss.replaced <= (before.deleted + before.replaced) * TOLERANCE;
    if (isSame) return { ...before, ...loss };
    const question: Question = { id: randomUUID(), on: side === "self" ? "active" : "standby", ...loss };
    this.#asked.set(side, question);
    return question;
  }

  /** New files make the share smaller, but answer nothing. */
  stillStands(side: Side, { deleted, replaced }: Loss): boolean {
    const before = this.#asked.get(side);
    return before !== undefined && (deleted + replaced) * TOLERANCE >= before.deleted + before.replaced;
  }

  clear(): void {
    this.#asked.clear();
  }
}
