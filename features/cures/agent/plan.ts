import type { TaskContext } from "@/agent/tasks/task-context";
import type { Preview } from "@/features/cures/protocol";

/** What a cure would do now. Making a plan changes nothing, and throws if the cure is refused. */
export interface Plan extends Pick<Preview, "effects">, Partial<Pick<Preview, "harms" | "changes">> {
  apply(context: TaskContext): Promise<unknown>;
}

export const nothingToDo: Plan = { effects: [], apply: async () => {} };
