import { type Problem, toProblem } from "@/protocol/problem";

/** The problem that `work` throws; null: it succeeds. */
export function problemOf(work: () => unknown): Problem | null {
  try {
    work();
    return null;
  } catch (thrown) {
    return toProblem(thrown);
  }
}
