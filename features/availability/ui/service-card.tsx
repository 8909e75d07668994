"use client";
import { useLocale, useTranslations } from "use-intl";
import { Badge, type Tone } from "@/components/ui/badge";
import { Button } from "@/components/ui/button";
import { openDialog } from "@/components/verbs/dialog-request";
import { lazyDialog } from "@/components/verbs/lazy-dialog";
import { useRoleReason } from "@/components/verbs/use-role-reason";
import { percentText, secondsText, targetOf } from "@/features/availability/model/figures";
import type { CheckStatus, ServiceAvailability } from "@/features/availability/protocol";
import { Interruptions } from "@/features/availability/ui/interruptions";
import { PeriodParts } from "@/features/availability/ui/period-parts";
import { tallyColours, tallyFields } from "@/features/availability/ui/tally-fields";

const checkDialog = lazyDialog("service-check", () =>
  import("@/features/availability/ui/check-dialog").then((m) => m.CheckDialog),
);
const tones: Partial<Record<CheckStatus, Tone>> = { up: "good", down: "bad" };

interface Props {
  clusterId: string;
  service: ServiceAvailability;
  onPeriod: (period: string) => void;
}

export function ServiceCard({ clusterId, service, onPeriod }: Props) {
  const t = useTranslations("availability");
  const locale = useLocale();
  const notAllowed = useRoleReason("setServiceCheck", clusterId);
  const { group, check, status, total } = service;
  const isMeasured = status === "up" || status === "down";
  return (
    <section
      aria-label={group}
      data-service={status}
      className="flex flex-col gap-2 rounded-md border border-line p-3"
    >
      <div className="flex flex-wrap items-center gap-2">
        <h2 className="break-all font-semibold">{group}</h2>
        <Badge tone={tones[status] ?? "unknown"}>{t(`status.${isMeasured ? status : "unknown"}`)}</Badge>
        <span className="mr-auto break-all text-ink-soft">
          {check ? t("asked", { target: targetOf(check), seconds: check.everySeconds }) : null}
        </span>
        {status === "removed" || status === "no-address" ? null : (
          <Button
            disabled={notAllowed !== null}
            title={notAllowed ?? undefined}
            onClick={() => openDialog(checkDialog({ clusterId, group, check }))}
          >
            {t("check.open")}
          </Button>
        )}
      </div>
      {isMeasured ? null : <p>{t(`why.${status}`)}</p>}
      {check === null && total.upMs + total.downMs === 0 ? null : (
        <>
          <dl className="flex flex-wrap gap-x-8 gap-y-1 tabular-nums">
            <div>
              <dt className="text-ink-soft text-xs">{t("percent")}</dt>
              <dd data-percent className="font-semibold text-xl">
                {percentText(total)}
              </dd>
            </div>
            {tallyFields.map((field) => (
              <div key={field}>
                <dt className="flex items-center gap-1 text-ink-soft text-xs">
                  <span className={`size-3 border border-line-strong ${tallyColours[field]}`} />
                  {t(`tally.${field}`)}
                </dt>
                <dd>{secondsText(total[field], locale)}</dd>
              </div>
            ))}
          </dl>
          <PeriodParts parts={service.parts} onPeriod={onPeriod} />
          <Interruptions clusterId={clusterId} service={service} />
        </>
      )}
    </section>
  );
}
