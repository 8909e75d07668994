"use client";
import { useTranslations } from "use-intl";
import { useOperation } from "@/components/console/use-console";
import { OutcomeBadge } from "@/components/history/incident-list";
import { IncidentPhases } from "@/components/history/incident-phases";
import { GroupText, useIncidentTitle } from "@/components/history/incident-text";
import { useExactInstant } from "@/components/history/use-moment-text";
import { OperationProgress } from "@/components/operation/operation-progress";
import { ProblemView } from "@/components/operation/problem-view";
import { addressOf } from "@/components/place/place";
import { Button } from "@/components/ui/button";
import { Link } from "@/components/ui/link";
import { Spinner } from "@/components/ui/spinner";
import { openDialog } from "@/components/verbs/dialog-request";
import { verdictOf } from "@/features/drills/protocol";
import { startDrillDialog } from "@/features/drills/ui/drill-dialogs";
import { useDrill } from "@/features/drills/ui/drill-queries";
import { DrillReport } from "@/features/drills/ui/drill-report";
import { DrillTimeline } from "@/features/drills/ui/drill-timeline";
import { ProbeTable } from "@/features/drills/ui/probe-table";
import { useExpectedTexts } from "@/features/drills/ui/use-expected-texts";
import { useFailureText } from "@/features/drills/ui/use-failure-text";
import { useLedgerTexts } from "@/features/drills/ui/use-ledger-texts";
import { useVerdictText } from "@/features/drills/ui/use-verdict-text";
import { VerdictBadge } from "@/features/drills/ui/verdict-badge";
import type { ClusterState } from "@/protocol/console-state";
import { toProblem } from "@/protocol/problem";

/** One drill: live while it runs; then how it came out, what clients saw, what the nodes recorded, and its steps. */
export function DrillView({ cluster, id }: { cluster: ClusterState; id: string }) {
  const t = useTranslations("drills");
  const exact = useExactInstant();
  const verdictText = useVerdictText();
  const ledgerTexts = useLedgerTexts();
  const expectedTexts = useExpectedTexts();
  const failure = useFailureText();
  const title = useIncidentTitle();
  const live = useOperation(id);
  const { data, error } = useDrill(cluster.id, id);
  if (error) return <ProblemView problem={toProblem(error)} />;
  if (!data) return <Spinner />;
  const { drill, incidents } = data;
  const operation = live ?? data.operation;
  const verdict = verdictOf(drill);
  return (
    <article className="flex flex-col gap-3" data-testid="drill">
      <p className="print:hidden">
        <Link
          className="underline underline-offset-2"
          href={addressOf({ kind: "drills", clusterId: cluster.id })}
        >
          {t("all")}
        </Link>
      </p>
      <header className="flex flex-wrap items-center gap-3">
        <h2 className="font-semibold text-[15px]">{failure(drill.plan.failure)}</h2>
        <VerdictBadge verdict={verdict} />
        <span className="flex-1" />
        <DrillReport name={cluster.name} drill={drill} operation={operation} incidents={incidents} />
        <Button
          onClick={() =>
            openDialog(startDrillDialog({ clusterId: cluster.id, about: null, plan: drill.plan }))
          }
        >
          {t("again")}
        </Button>
      </header>
      <p>{verdictText(drill)}</p>
      <p className="text-ink-soft">
        {exact(drill.startedAt)} · {drill.scheduled ? t("byItself", { user: drill.by }) : drill.by}
      </p>
      {drill.measure ? (
        <>
          <ProbeTable drill={drill} />
          {[...expectedTexts(drill), ...ledgerTexts(drill)].map(([label, fact]) => (
            <section key={label}>
              <h3 className="font-semibold">{label}</h3>
              <p>{fact}</p>
            </section>
          ))}
          {drill.measure.failedAt === null ? null : (
            <>
              <h3 className="font-semibold">{t("timeline")}</h3>
              <DrillTimeline kind={drill.plan.failure.kind} measure={drill.measure} />
            </>
          )}
          <h3 className="font-semibold">{t("phases")}</h3>
          {incidents.length === 0 ? <p className="text-ink-soft">{t("noIncident")}</p> : null}
          {incidents.map((incident) => (
            <section key={incident.id} className="flex flex-col gap-1">
              <p className="flex flex-wrap items-center gap-2">
                <Link
                  className="underline underline-offset-2"
                  href={addressOf({ kind: "history", clusterId: cluster.id, incident: incident.id })}
                >
                  {title(incident)}
                </Link>
                <OutcomeBadge outcome={incident.outcome} />
              </p>
              {incident.groups.map((group) => (
                <GroupText key={group.name} group={group} />
              ))}
              <IncidentPhases incident={incident} />
            </section>
          ))}
        </>
      ) : null}
      {operation ? (
        <>
          <h3 className="font-semibold">{t("steps")}</h3>
          <OperationProgress operation={operation} />
        </>
      ) : null}
      {!operation && drill.problem ? <ProblemView problem={drill.problem} /> : null}
    </article>
  );
}
