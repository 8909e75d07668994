"use client";
import { useQuery } from "@tanstack/react-query";
import { useTranslations } from "use-intl";
import { callApi } from "@/components/console/api-client";
import { usePhrase } from "@/components/i18n/use-phrase";
import { ProblemView } from "@/components/operation/problem-view";
import type { ClusterState } from "@/protocol/console-state";
import { toProblem } from "@/protocol/problem";

export function ConflictList({ cluster }: { cluster: ClusterState }) {
  const t = useTranslations("ruleConflicts");
  const text = usePhrase();
  const { data, error } = useQuery({
    queryKey: ["rule-conflicts", cluster.id, cluster.revision],
    queryFn: ({ signal }) => callApi("listRuleConflicts", { params: { id: cluster.id }, signal }),
  });
  if (error) return <ProblemView problem={toProblem(error)} />;
  if (!data) return null;
  return (
    <>
      {cluster.drift ? <p className="text-warn">{t("drift")}</p> : null}
      {data.length === 0 ? (
        <p className="text-ink-soft">{t("none")}</p>
      ) : (
        <section aria-label={t("title")} className="rounded-md border border-warn bg-warn-soft p-3">
          <h2 className="font-semibold">{t("title")}</h2>
          <ul className="list-disc pl-5">
            {data.map((each) => (
              <li key={each.fallback}>{text(each)}</li>
            ))}
          </ul>
        </section>
      )}
    </>
  );
}
