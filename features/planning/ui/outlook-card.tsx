"use client";
import { useTranslations } from "use-intl";
import { usePhrase } from "@/components/i18n/use-phrase";
import { StateBadge } from "@/components/state/state-badge";
import { Badge } from "@/components/ui/badge";
import type { StandbyOutlook } from "@/features/planning/protocol-standby";
import type { NodeState } from "@/protocol/console-state";

const tones = { fits: "good", "at-risk": "warn", unknown: "unknown" } as const;

interface Props {
  outlook: StandbyOutlook;
  node: NodeState | undefined;
  /** Rules contradict the pair, so free memory is no reason for a green light. */
  hasConflicts: boolean;
}

/** One node as it would be with both applications. */
export function OutlookCard({ outlook, node, hasConflicts }: Props) {
  const t = useTranslations("mutualStandby");
  const text = usePhrase();
  const state = node?.state ?? "unknown";
  const verdict = hasConflicts ? "at-risk" : outlook.verdict;
  const title = t("alone", { node: outlook.node });
  return (
    <section aria-label={title} className="flex flex-col gap-2 rounded border border-line bg-raised p-2">
      <h3 className="flex items-center gap-2 font-semibold">
        {title}
        {state === "up" ? (
          <Badge tone={tones[verdict]}>{t(`verdict.${verdict}`)}</Badge>
        ) : (
          <StateBadge kind="node" state={state} />
        )}
      </h3>
      {(["memoryMib", "cpuPercent"] as const).map((measure) => {
        const demand = outlook[measure];
        return (
          <div key={measure}>
            <p className="flex justify-between gap-2">
              <span>{t(measure)}</span>
              {demand ? t("share", { needed: demand.needed, total: demand.total }) : t("verdict.unknown")}
            </p>
            <div className="h-2 overflow-hidden rounded bg-line">
              {demand && (
                <div
                  className={demand.isTooHigh ? "h-full bg-warn" : "h-full bg-accent"}
                  style={{ width: `${(100 * demand.needed) / demand.total}%` }}
                />
              )}
            </div>
          </div>
        );
      })}
      {outlook.warnings.map((each) => (
        <p key={each.fallback} className="text-warn">
          {text(each)}
        </p>
      ))}
      {outlook.gaps.map((each) => (
        <p key={each.fallback} className="text-ink-soft">
          {text(each)}
        </p>
      ))}
    </section>
  );
}
