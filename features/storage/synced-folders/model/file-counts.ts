import { isLarge, type Side } from "@/features/storage/synced-folders/model/plan";

const WINDOW_SECONDS = 60;

/** Recognises a large deletion that is spread over several rounds. New files offset deleted ones, as in a queue. */
export class FileCounts {
  #recent: ({ at: number } & Record<Side, number>)[] = [];

  /** `at`: in seconds. */
  note(at: number, files: Record<Side, number>): void {
    this.#recent = [...this.#recent.filter((each) => at - each.at <= WINDOW_SECONDS), { at, ...files }];
  }

  /** Files that never reached the other node do not count. */
  hasShrunk(side: Side, percent: number): boolean {
    const total = Math.max(0, ...this.#recent.map(({ self, peer }) => Math.min(self, peer)));
    const deleted = total - (this.#recent.at(-1)?.[side] ?? 0);
    return isLarge({ deleted, replaced: 0, bytes: 0, total }, percent, true);
  }

  clear(): void {
    this.#recent = [];
  }
}
