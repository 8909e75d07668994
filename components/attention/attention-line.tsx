"use client";
import { ArrowRightLeft, CircleX, Info, type LucideIcon, TriangleAlert } from "lucide-react";
import { useTranslations } from "use-intl";
import { AcknowledgeButton } from "@/components/attention/acknowledge-buttons";
import type { AttentionRow } from "@/components/attention/attention-rows";
import { AttentionSteps } from "@/components/attention/attention-steps";
import { AffectedApplications, Consequences } from "@/components/attention/consequences";
import { RemedyButtons } from "@/components/attention/remedy-buttons";
import { Age } from "@/components/console/age";
import { useInstant } from "@/components/i18n/use-instant";
import { usePhrase } from "@/components/i18n/use-phrase";
import { classNames } from "@/components/ui/class-names";
import type { AttentionLevel } from "@/protocol/attention-level";

const looks: Record<AttentionLevel, { icon: LucideIcon; text: string; line: string }> = {
  down: { icon: CircleX, text: "text-bad", line: "border-l-bad bg-bad-soft" },
  "at-risk": { icon: TriangleAlert, text: "text-warn", line: "border-l-warn" },
  notice: { icon: Info, text: "text-busy", line: "border-l-busy" },
};
const underWay = { icon: ArrowRightLeft, text: "text-busy", line: "border-l-busy bg-busy-soft" };
/** Causes shown at most; the log has them all. */
const CAUSES = 3;

/** One cause: what is wrong, why, since when, its consequences and the buttons that cure it. `named`: with the cluster's name. */
export function AttentionLine({ row, named }: { row: AttentionRow; named: boolean }) {
  const { cluster, item, consequences } = row;
  const t = useTranslations("attention");
  const phrase = usePhrase();
  const instant = useInstant();
  const { acknowledged, steps } = item;
  // A failover under way needs no help, so its consequences and their buttons are left out.
  const folded = steps ? [] : consequences;
  const { icon: Icon, text, line } = steps ? underWay : looks[item.level];
  return (
    <li
      data-attention={item.id}
      data-level={item.level}
      className={classNames("flex flex-wrap items-start gap-x-3 gap-y-2 border-l-4 px-3 py-2", line)}
    >
      <Icon size={18} className={classNames("mt-1 shrink-0", text)} aria-hidden />
      <div className="min-w-0 flex-1 basis-60 pt-1">
        <p className="break-words">
          <span className="sr-only">{t(`level.${item.level}`)} </span>
          {named && cluster ? <span className="text-ink-soft">{cluster.name}: </span> : null}
          <strong className={item.level === "down" ? text : undefined}>{phrase(item.phrase)}</strong>{" "}
          {item.since === null ? null : (
            <span className="whitespace-nowrap text-ink-soft text-xs">
              <Age ago={item.kind === "failover"} at={item.since} />
            </span>
          )}
        </p>
        {item.causes.slice(0, CAUSES).map((cause) => (
          <p key={cause.fallback} className="select-text break-words text-ink-soft">
            {phrase(cause)}
          </p>
        ))}
        {steps ? <AttentionSteps steps={steps} /> : null}
        {folded.length > 0 ? <AffectedApplications cause={item} consequences={folded} /> : null}
        {acknowledged ? (
          <p className="text-ink-soft text-xs">
            {acknowledged.until === null
              ? t("acknowledge.by", { user: acknowledged.by, reason: acknowledged.reason })
              : t("acknowledge.byUntil", {
                  user: acknowledged.by,
                  reason: acknowledged.reason,
                  until: instant(acknowledged.until),
                })}
          </p>
        ) : null}
      </div>
      <div className="flex flex-wrap gap-2 max-sm:w-full">
        <RemedyButtons cluster={cluster} remedies={item.remedies} />
        {cluster && !steps ? <AcknowledgeButton clusterId={cluster.id} item={item} /> : null}
      </div>
      {cluster && folded.length > 0 ? (
        <Consequences cluster={cluster} cause={item} consequences={folded} />
      ) : null}
    </li>
  );
}
