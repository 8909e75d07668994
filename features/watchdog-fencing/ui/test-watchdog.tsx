"use client";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { OperationForm } from "@/components/dialogs/operation-form";
import { TypedName } from "@/components/dialogs/typed-name";

export function TestWatchdog({ clusterId, node }: { clusterId: string; node: string }) {
  const t = useTranslations("watchdog.test");
  const [typed, type] = useState("");
  const draft = { type: "watchdog-fencing.test", clusterId, node, confirmName: node } as const;
  return (
    <OperationForm
      title={t("title", { node })}
      action={t("action")}
      danger
      draft={typed === node ? draft : null}
      judged={draft}
    >
      <p>{t("does", { node })}</p>
      <p>{t("meanwhile", { node })}</p>
      <TypedName name={node} value={typed} onChange={type} />
    </OperationForm>
  );
}
