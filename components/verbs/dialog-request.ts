import type { ReactElement } from "react";
import { useSyncExternalStore } from "react";
import type { RequestDraft } from "@/components/console/request-operation";
import type { Place } from "@/components/place/place";
import type { Why } from "@/components/verbs/why";
import type { Problem } from "@/protocol/problem";

/** A dialog to show: one made by lazy-dialog.ts, or one that dialogs themselves open. */
export type DialogRequest = { kind: string; element: ReactElement } | CommonDialog;

/**
 * Dialogs that other dialogs open, to confirm an operation, show it or report a problem. dialog-content.tsx loads them:
 * a dialog that loaded them itself would import itself.
 */
export type CommonDialog =
  | { kind: "confirm-operation"; draft: RequestDraft }
  | { kind: "several"; drafts: readonly RequestDraft[]; left: readonly { place: Place; why: Why }[] }
  | { kind: "operation"; operationId: string }
  | { kind: "problem"; problem: Problem };

/** The open dialog. Every request has its own number, so that it starts with an empty form. */
export interface OpenDialog {
  request: DialogRequest;
  number: number;
}

let current: OpenDialog | null = null;
let requests = 0;
const listeners = new Set<() => void>();

function show(next: OpenDialog | null): void {
  current = next;
  for (const listener of listeners) listener();
}

/** Opens a dialog in place of the one that is open. */
export function openDialog(request: DialogRequest): void {
  requests += 1;
  show({ request, number: requests });
}
export const closeDialog = (): void => show(null);

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

export function useOpenDialog(): OpenDialog | null {
  return useSyncExternalStore(
    subscribe,
    () => current,
    () => null,
  );
}
