"use client";
import dynamic from "next/dynamic";
import { useMemo } from "react";
import { useTranslations } from "use-intl";
import { useKindText } from "@/components/applications/use-kind-text";
import { Queries } from "@/components/console/queries";
import { usePhrase } from "@/components/i18n/use-phrase";
import { LastFailover } from "@/components/list/last-failover";
import { CARD_HEIGHT, ROW_HEIGHT } from "@/components/list/list-row";
import { ObjectList } from "@/components/list/object-list";
import { makeRow, type ObjectRow } from "@/components/list/object-row";
import { StateBadge } from "@/components/state/state-badge";
import { VerdictBadge } from "@/components/state/verdict-badge";
import { useNarrow } from "@/components/ui/use-narrow";
import { VerbButton } from "@/components/verbs/verb-button";
import { uiFeatures } from "@/features/ui";
import { allApplications, applicationState, verdictOf } from "@/protocol/application-health";
import type { ClusterState } from "@/protocol/console-state";
import { mergedParts } from "@/protocol/feature-list";

const featureCells = Object.entries(mergedParts(uiFeatures, "applicationCells")).map(
  ([column, load]) => [column, dynamic(load, { loading: () => null })] as const,
);
/** More rows scroll, so that the warnings below stay in view. */
const MOST_ROWS = 8;
/** Of the title, the columns' names and a scroll bar. They grow with the browser's font size. */
const FRAME_HEIGHT = { wide: "5.375rem", narrow: "3.5rem" };
const EMPTY_HEIGHT = 180;

/** Each application of a cluster once, with what a failover of it would cost. */
export function ApplicationList({ cluster }: { cluster: ClusterState }) {
  const t = useTranslations("lists");
  const rows = useApplicationRows(cluster);
  const shown = Math.min(rows.length, MOST_ROWS);
  const height = useNarrow()
    ? `calc(${FRAME_HEIGHT.narrow} + ${shown * CARD_HEIGHT}px)`
    : `calc(${FRAME_HEIGHT.wide} + ${shown * ROW_HEIGHT}px)`;
  return (
    <div className="border-line border-y" style={{ height: rows.length > 0 ? height : EMPTY_HEIGHT }}>
      <Queries>
        <ObjectList list="applications" title={t("applications")} rows={rows}>
          {rows.length === 0 ? (
            <VerbButton
              id="new-application"
              look="primary"
              className="mx-4"
              on={{ kind: "cluster", clusterId: cluster.id }}
            />
          ) : null}
        </ObjectList>
      </Queries>
    </div>
  );
}

function useApplicationRows(cluster: ClusterState): ObjectRow[] {
  const states = useTranslations("states");
  const kindText = useKindText();
  const phrase = usePhrase();
  // A patch changes few applications, so the rows of the others are kept.
  // biome-ignore lint/correctness/useExhaustiveDependencies: rows have the words of one language
  const kept = useMemo(() => new WeakMap<object, { facts: unknown[]; row: ObjectRow }>(), [states]);
  return useMemo(
    () =>
      allApplications(cluster).map((application) => {
        const { name } = application;
        const main = cluster.groups[name];
        const state = applicationState(cluster, application);
        const verdict = verdictOf(cluster, name);
        const facts = [application.product, application.kinds.join(), state, verdict];
        const before = main && kept.get(main);
        if (before?.facts.every((fact, index) => fact === facts[index])) return before.row;
        const reason = main?.reason ? phrase(main.reason) : null;
        const row = makeRow(
          name,
          { kind: "group", clusterId: cluster.id, name },
          {
            application: { value: name },
            state: {
              value: states(`application.${state}`),
              show: () => <StateBadge kind="application" state={state} since={main?.since} reason={reason} />,
            },
            owner: { value: main?.owner ?? (main?.nodes.toSorted().join(", ") || null) },
            product: { value: kindText(application, main) },
            protection: verdict
              ? { value: states(`verdict.${verdict.answer}`), show: () => <VerdictBadge verdict={verdict} /> }
              : { value: null },
            failover: {
              value: main?.lastFailover?.at ?? null,
              show: () => <LastFailover failover={main?.lastFailover} />,
            },
            ...Object.fromEntries(
              featureCells.map(([column, Cell]) => [
                column,
                { value: null, show: () => <Cell clusterId={cluster.id} name={name} /> },
              ]),
            ),
          },
        );
        if (main) kept.set(main, { facts, row });
        return row;
      }),
    [cluster, kept, states, kindText, phrase],
  );
}
