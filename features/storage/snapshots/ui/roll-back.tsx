"use client";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { ReasonForm } from "@/components/dialogs/reason-form";
import { Checkbox } from "@/components/ui/field";
import { sizeForRollback } from "@/features/storage/snapshots/model/room";
import type { StoreFacts } from "@/features/storage/snapshots/protocol";

interface Props {
  named: { clusterId: string; resource: string; node: string; snapshot: string };
  store: StoreFacts;
  /** The snapshot's time, as text. */
  at: string;
}

export function RollBack({ named, store, at }: Props) {
  const t = useTranslations("snapshots");
  const [acceptCrashRisk, setAccepted] = useState(false);
  const values = { disk: named.resource, at };
  const request = { type: "snapshot.roll-back", ...named } as const;
  const larger = sizeForRollback(store, named.snapshot);
  return (
    <ReasonForm
      title={t("one", values)}
      action={t("rollBack.action")}
      judged={request}
      draft={(reason) =>
        larger?.missing && !acceptCrashRisk ? null : { ...request, acceptCrashRisk, reason }
      }
    >
      <p>{t("rollBack.text", values)}</p>
      {larger ? <p>{t(larger.missing ? "rollBack.noRoom" : "rollBack.enlarges", larger)}</p> : null}
      {larger?.missing ? (
        <Checkbox
          label={t("rollBack.accept")}
          checked={acceptCrashRisk}
          onChange={(event) => setAccepted(event.target.checked)}
        />
      ) : null}
    </ReasonForm>
  );
}
