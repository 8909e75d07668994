"use client";
import { useTranslations } from "use-intl";
import { isYoursToAcknowledge } from "@/components/approval/waiting-operations";
import { callApi } from "@/components/console/api-client";
import { Queries } from "@/components/console/queries";
import { useYou } from "@/components/console/use-console";
import { DangerNames } from "@/components/operation/danger-names";
import { Act } from "@/components/people/act";
import { useConfirmedChange } from "@/components/session/use-confirmed-change";
import { FactList } from "@/components/ui/fact-list";
import type { Emergency } from "@/protocol/danger";
import type { Operation } from "@/protocol/operation";

/** An operation that started without approval: who requested it and why, and whether a second person has seen it. */
export function EmergencyReport({ operation, emergency }: { operation: Operation; emergency: Emergency }) {
  const t = useTranslations("approval");
  const you = useYou();
  const { acknowledgedBy: user } = operation;
  return (
    <section
      aria-label={t("emergency.started")}
      data-emergency={operation.id}
      className="flex flex-col gap-3 rounded-md border border-warn bg-warn-soft p-3"
    >
      <p className="font-medium">{t("emergency.started")}</p>
      <DangerNames kinds={emergency.dangers} />
      <FactList
        facts={[
          [t("askedBy"), operation.requestedBy],
          [t("why"), emergency.reason],
        ]}
      />
      {isYoursToAcknowledge(operation, you) && "endedAt" in operation ? (
        <Queries>
          <Acknowledge id={operation.id} />
        </Queries>
      ) : (
        <p>{user ? t("emergency.acknowledgedBy", { user }) : t("emergency.open")}</p>
      )}
    </section>
  );
}

function Acknowledge({ id }: { id: string }) {
  const t = useTranslations("approval.emergency");
  const acknowledge = useConfirmedChange(["approval"], () =>
    callApi("acknowledgeEmergency", { params: { id } }),
  );
  return <Act change={acknowledge} asked={undefined} look="primary" label={t("acknowledge")} />;
}
