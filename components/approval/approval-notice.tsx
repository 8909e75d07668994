"use client";
import { UserCheck } from "lucide-react";
import { useTranslations } from "use-intl";
import { emergenciesFor, waitingOperations } from "@/components/approval/waiting-operations";
import { useConsole, useYou } from "@/components/console/use-console";
import type { Place } from "@/components/place/place";
import { Button } from "@/components/ui/button";
import { WarningNotice } from "@/components/ui/warning-notice";
import { useRunVerb } from "@/components/verbs/use-run-verb";

/** Says above every page how many operations wait for a second person: for approval, or for an acknowledgement. */
export function ApprovalNotice({ place }: { place: Place | null }) {
  const t = useTranslations("approval");
  const run = useRunVerb();
  const operations = useConsole((state) => state.operations);
  const { length: count } = waitingOperations(operations ?? {}, place);
  const { length: emergencies } = emergenciesFor(operations ?? {}, useYou());
  if (count + emergencies === 0) return null;
  return (
    <WarningNotice
      label={t("title")}
      icon={UserCheck}
      data-approvals={count}
      actions={<Button onClick={() => run({ do: "verb", id: "approvals", place: null })}>{t("show")}</Button>}
    >
      {emergencies > 0 ? <p>{t("emergency.notice", { count: emergencies })}</p> : null}
      {count > 0 ? <p>{t("notice", { count })}</p> : null}
    </WarningNotice>
  );
}
