"use client";
import { useTranslations } from "use-intl";
import { usePhrase } from "@/components/i18n/use-phrase";
import { Button } from "@/components/ui/button";
import { VerbButton } from "@/components/verbs/verb-button";
import { MOST_LAST_COPY_SECONDS, type Plan } from "@/features/service-protection/protocol";
import { Prerequisites } from "@/features/ui-forms";
import type { Phrase } from "@/protocol/problem";

interface Props {
  plan: Plan;
  /** Null: the cluster is a part of the plan. */
  clusterId: string | null;
  group: string;
  node: string;
  lastCopySeconds: number;
  onAllow(lastCopySeconds: number): void;
}

export function PlanPage({ plan, clusterId, group, node, lastCopySeconds, onAllow }: Props) {
  const t = useTranslations("serviceProtection.plan");
  if (plan.refusals.length > 0)
    return (
      <div role="alert" className="text-bad">
        <Sentences phrases={plan.refusals} />
        {clusterId && plan.refusals.some(({ code }) => code === "protection.needs-fencing") ? (
          <VerbButton id="watchdog-on" on={{ kind: "cluster", clusterId }} />
        ) : null}
        {clusterId && plan.refusals.some(({ code }) => code === "protection.replicate-database") ? (
          <VerbButton id="new-database" on={{ kind: "cluster", clusterId }} className="mt-2" />
        ) : null}
      </div>
    );
  const { copySeconds = 0 } = plan;
  const proposed = Math.min(2 * copySeconds, MOST_LAST_COPY_SECONDS);
  return (
    <>
      <p className="font-medium">
        {t("pause", { start: Math.ceil(plan.startSeconds), copy: lastCopySeconds })}
      </p>
      {copySeconds > lastCopySeconds ? (
        <div className="flex flex-col items-start gap-2 rounded-md border border-warn bg-warn-soft p-3">
          <p>{t("slowCopy", { seconds: copySeconds })}</p>
          <Button onClick={() => onAllow(proposed)}>{t("allow", { seconds: proposed })}</Button>
        </div>
      ) : null}
      {plan.warnings.length > 0 ? (
        <div className="text-warn">
          <Sentences phrases={plan.warnings} />
        </div>
      ) : null}
      <Sentences phrases={plan.steps} />
      {plan.preparations.map((standby) => (
        <details key={standby.node}>
          <summary className="cursor-pointer">
            {t("preparation", { node: standby.node, count: standby.changes.length })}
          </summary>
          <Sentences phrases={standby.changes} />
        </details>
      ))}
      <p className="text-ink-soft">{t("wayBack", { node })}</p>
      {clusterId ? (
        <Prerequisites
          clusterId={clusterId}
          draft={{ type: "application.add", clusterId, group, resources: plan.resources }}
        />
      ) : null}
    </>
  );
}

function Sentences({ phrases }: { phrases: readonly Phrase[] }) {
  const text = usePhrase();
  return (
    <ul className="flex select-text list-disc flex-col gap-1 break-words pl-5">
      {[...new Set(phrases.map((each) => text(each)))].map((sentence) => (
        <li key={sentence}>{sentence}</li>
      ))}
    </ul>
  );
}
