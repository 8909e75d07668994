import dynamic from "next/dynamic";
import { type ComponentType, createElement } from "react";
import type { DialogRequest } from "@/components/verbs/dialog-request";

/**
 * A dialog that is fetched when it is first opened: `openDialog(moveGroupDialog({ clusterId, group, node }))`. By its
 * `kind`, tests know which dialogs a browser test covers (e2e/dialogs.ts).
 */
export function lazyDialog<Props extends object>(
  kind: string,
  load: () => Promise<ComponentType<Props>>,
): (...props: object extends Props ? [] : [Props]) => DialogRequest {
  const Dialog: ComponentType<Props> = dynamic<Props>(load);
  return (...[props]) => ({ kind, element: createElement(Dialog, props as Props) });
}
