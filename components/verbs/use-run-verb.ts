"use client";
import { useCallback, useContext } from "react";
import { consoleStore } from "@/components/console/console-store";
import { resync } from "@/components/console/live-connection";
import { requestOperation } from "@/components/console/request-operation";
import { useGo } from "@/components/place/use-place";
import { closeDialog, openDialog } from "@/components/verbs/dialog-request";
import type { VerbAction } from "@/components/verbs/verb";
import { VerbTableContext } from "@/components/verbs/verb-table-context";
import { targetOf } from "@/components/verbs/verb-target";

/** Carries out what a verb decided. A refusal is shown in the operation's dialog. */
export function useRunVerb(): (action: VerbAction) => void {
  const go = useGo();
  const verbs = useContext(VerbTableContext);
  return useCallback(
    function run(action: VerbAction): void {
      switch (action.do) {
        case "go":
          // A dialog may have asked for the page, and would cover it.
          closeDialog();
          go(action.place);
          break;
        case "dialog":
          openDialog(action.dialog);
          break;
        case "verb": {
          const { shown } = consoleStore.get();
          const verb = verbs.find(({ id }) => id === action.id);
          const next =
            shown && verb?.run({ ...targetOf(shown, true, action.place), answers: action.answers });
          if (next) run(next);
          break;
        }
        case "resync":
          resync();
          break;
        case "palette":
          dispatchEvent(new Event("understudy:palette"));
          break;
        case "request":
          requestOperation(action.draft).then(
            (operation) => openDialog({ kind: "operation", operationId: operation.id }),
            async (thrown) => {
              const { toProblem } = await import("@/protocol/problem");
              openDialog({ kind: "problem", problem: toProblem(thrown) });
            },
          );
      }
    },
    [go, verbs],
  );
}
