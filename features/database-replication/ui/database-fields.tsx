"use client";
import { useTranslations } from "use-intl";
import { Choice } from "@/components/ui/choice";
import { ASYNCHRONOUS_LOSS_SECONDS, type Mode, modeSchema } from "@/features/database-replication/protocol";

export function ModeChoice(props: { value: Mode; onChange: (mode: Mode) => void }) {
  const t = useTranslations("databases");
  return (
    <Choice
      label={t("mode.label")}
      hint={t(`mode.${props.value}Hint`, { seconds: ASYNCHRONOUS_LOSS_SECONDS })}
      options={modeSchema.options}
      textOf={(mode) => t(`mode.${mode}`)}
      {...props}
    />
  );
}
