import type { Edit } from "@/protocol/edit";
import { secretsOfParameter } from "@/protocol/secrets-inside";

/** What one form would have applied. */
export interface PendingChange {
  id: string;
  /** Of the form. */
  title: string;
  /** The revision that the form was filled from. */
  revision: number;
  edits: Edit[];
  reason: string;
  /** The last operation that tried to apply it. */
  operationId?: string;
}

/** The limit of `configuration.change`. */
export const MOST_EDITS = 100;

/** These may contain passwords, which must not stay in a browser, or have a confirmation that must not be given in advance. */
export const mayWait = (edit: Edit): boolean =>
  !["set-fence-device", "remove-fence-device", "set-fencing"].includes(edit.type) &&
  !(
    edit.type === "set-parameters" &&
    Object.entries(edit.parameters).some(([name, value]) => secretsOfParameter(name, value ?? "").length > 0)
  ) &&
  !(edit.type === "set-element" && (edit.section === "resources" || edit.section === "alerts"));

/** Renames come last, because every form named the objects as the cluster has them now. */
export function combinedEdits(changes: readonly Pick<PendingChange, "edits">[]): Edit[] {
  const edits = changes.flatMap((change) => change.edits);
  const renames = new Map(
    edits.flatMap((edit) => (edit.type === "rename" ? [[edit.id, edit] as const] : [])),
  );
  return [...edits.filter(({ type }) => type !== "rename"), ...renames.values()];
}
