"use client";
import { useTranslations } from "use-intl";
import type { ApplicationProps } from "@/components/feature-ui";
import { usePhrase } from "@/components/i18n/use-phrase";
import { Card } from "@/components/ui/card";
import { useCost } from "@/features/failover-cost/ui/use-cost";

const alarming = ["cost.unprotected", "cost.no-standby"];

export function CostCard({ cluster, application: { name } }: ApplicationProps) {
  const t = useTranslations("failoverCost");
  const text = usePhrase();
  const { cost, isError } = useCost({ clusterId: cluster.id, name });
  const owner = cluster.groups[name]?.owner;
  if (!owner || !(cost || isError)) return null;
  return (
    <Card title={t("title", { node: owner })}>
      {isError ? <p className="text-ink-soft">{t("unavailable")}</p> : null}
      {cost?.sentences.map((sentence) => (
        <p key={text(sentence)} className={alarming.includes(sentence.code) ? "text-bad" : undefined}>
          {text(sentence)}
        </p>
      ))}
      {cost?.losses.some(({ kind }) => kind === "limited") ? (
        <p className="text-ink-soft text-xs">{t("age")}</p>
      ) : null}
    </Card>
  );
}
