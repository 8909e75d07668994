import type { Executor } from "@/agent/tasks/task-context";
import { writeAtomically } from "@/agent/write-atomically";
import { requireStoredFolder } from "@/features/storage/synced-folders/agent/cib-folders";
import { askSelf } from "@/features/storage/synced-folders/agent/node-requests";
import { placesOf } from "@/features/storage/synced-folders/agent/places";
import { readAnswer } from "@/features/storage/synced-folders/agent/questions";
import { readProgress } from "@/features/storage/synced-folders/agent/read-folders";
import { restoreFiles } from "@/features/storage/synced-folders/agent/restore-files";
import { type safetyTasks, versionsSchema } from "@/features/storage/synced-folders/protocol-safety";
import { problemError } from "@/protocol/phrase";

export const safetyExecutors: { [Type in keyof typeof safetyTasks]: Executor<Type> } = {
  async "folder.answer"({ id, question, answer }) {
    const isOpen = (await readProgress(id)).some((each) => each.question?.id === question);
    if (!isOpen || (await readAnswer(id, question))) throw problemError({ code: "folder.outdated" });
    await writeAtomically(placesOf(id).answer(question), answer, 0o600);
    return {};
  },
  async "folder.accept"({ id, digest }) {
    if (!(await askSelf(await requireStoredFolder(id), "accept", { digest })))
      throw problemError({ code: "folder.outdated" });
    return {};
  },
  "folder.versions": async ({ id, ...query }) =>
    versionsSchema.parse(await askSelf(await requireStoredFolder(id), "list", query)),
  "folder.restore": restoreFiles,
  async "folder.discard"({ id, ...request }) {
    await askSelf(await requireStoredFolder(id), "discard", request);
    return {};
  },
};
