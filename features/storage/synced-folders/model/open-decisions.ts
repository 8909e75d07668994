import type { SyncedFolder } from "@/features/storage/synced-folders/protocol";
import type { Mounts, Question } from "@/features/storage/synced-folders/protocol-safety";
import { phrase } from "@/protocol/phrase";
import type { Phrase } from "@/protocol/problem";

export type Decision = { key: string; summary: Phrase } & (
  | { kind: "mounts"; node: string; mounts: Mounts }
  /** The files were changed on `source`, and `target` still has them. */
  | { kind: "round"; source: string; target: string; question: Question }
);

/** What a folder's rounds wait for a person to decide. */
export const openDecisions = ({
  settings: { directory: path },
  active,
  copies,
  mounts = [],
}: SyncedFolder): Decision[] => [
  ...mounts
    .filter(({ changes }) => changes.length > 0)
    .map(
      ({ node, ...found }): Decision => ({
        kind: "mounts",
        key: `${node} ${found.digest}`,
        summary: phrase("attention.folder-file-system", { path, node }),
        node,
        mounts: found,
      }),
    ),
  ...copies.flatMap(({ node, question }): Decision[] => {
    if (!question || !active) return [];
    const [source, target] = question.on === "active" ? [node, active] : [active, node];
    const { id: key, deleted, replaced, total } = question;
    const summary = phrase("attention.folder-asks", { path, source, target, deleted, replaced, total });
    return [{ kind: "round", key, summary, source, target, question }];
  }),
];
