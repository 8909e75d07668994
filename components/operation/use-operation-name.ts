"use client";
import { useCallback } from "react";
import { useTranslations } from "use-intl";
import { operation as words } from "@/components/i18n/en/operation";
import { operationType } from "@/components/operation/operation-type";
import type { Operation } from "@/protocol/operation";

type EditWord = keyof typeof words.edit;

/** What an operation does, in a few words. A configuration change also names what changes: "Change cluster time". */
export function useOperationName(): (operation: Pick<Operation, "type" | "edits" | "fenceAction">) => string {
  const t = useTranslations("operation");
  return useCallback(
    ({ type, edits = [], fenceAction }) => {
      if (fenceAction === "on") return t("switchOn");
      const known = edits.filter((edit): edit is EditWord => Object.hasOwn(words.edit, edit));
      const what = [...new Set(known.map((edit) => t(`edit.${edit}`)))].join(", ");
      return what ? t("changeOf", { what }) : t(operationType(type));
    },
    [t],
  );
}
