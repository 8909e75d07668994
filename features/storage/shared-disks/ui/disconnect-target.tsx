"use client";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { useNodeReports } from "@/components/console/use-node-reports";
import { OperationForm } from "@/components/dialogs/operation-form";
import { Field, Select } from "@/components/ui/field";

export function DisconnectTarget({ clusterId }: { clusterId: string }) {
  const t = useTranslations("sharedDisks.disconnect");
  const sessions = useNodeReports(clusterId).flatMap(({ report }) => report?.iscsi?.sessions ?? []);
  const targets = [...new Set(sessions.map((session) => session.target))];
  const [chosen, choose] = useState<string>();
  const target = targets.find((each) => each === chosen) ?? targets[0];
  return (
    <OperationForm
      title={t("title")}
      action={t("action")}
      danger
      draft={target ? { type: "iscsi.disconnect", clusterId, target } : null}
    >
      <p>{t(target ? "text" : "none")}</p>
      {target ? (
        <Field label={t("target")}>
          <Select value={target} onChange={(event) => choose(event.target.value)}>
            {targets.map((each) => (
              <option key={each}>{each}</option>
            ))}
          </Select>
        </Field>
      ) : null}
    </OperationForm>
  );
}
