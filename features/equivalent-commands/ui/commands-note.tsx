"use client";
import dynamic from "next/dynamic";
import { useState } from "react";
import { useTranslations } from "use-intl";
import type { CommandSubject } from "@/features/equivalent-commands/ui/command-scripts";

const CommandScripts = dynamic(() =>
  import("@/features/equivalent-commands/ui/command-scripts").then((m) => m.CommandScripts),
);

/** Folded, and loaded only when it is opened. */
export function CommandsNote(subject: CommandSubject) {
  const t = useTranslations("equivalentCommands");
  const [isOpen, setOpen] = useState(false);
  return (
    <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary className="text-ink-soft text-xs">{t("title")}</summary>
      {isOpen ? <CommandScripts {...subject} /> : null}
    </details>
  );
}
