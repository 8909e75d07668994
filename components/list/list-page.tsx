"use client";
import { useTranslations } from "use-intl";
import { OlderButton } from "@/components/console/older-button";
import { Queries } from "@/components/console/queries";
import { useConsole } from "@/components/console/use-console";
import type { BuiltListId } from "@/components/list/list-columns";
import { ObjectList } from "@/components/list/object-list";
import { useOlderOperations } from "@/components/list/use-older-operations";
import { useRows } from "@/components/list/use-rows";
import { ProblemView } from "@/components/operation/problem-view";
import { addressOf, type Place } from "@/components/place/place";
import { nameOf } from "@/components/tree/tree-items";
import { Button } from "@/components/ui/button";
import { VerbButton } from "@/components/verbs/verb-button";
import { toProblem } from "@/protocol/problem";

/** One list of a cluster, or of everything. `about`: only the events of this object, or the resources of this group. */
export function ListPage(props: Parameters<typeof Listed>[0]) {
  return (
    <Queries>
      <Listed {...props} />
    </Queries>
  );
}

function Listed({ list, clusterId, about }: { list: BuiltListId; clusterId: string | null; about?: Place }) {
  const t = useTranslations("lists");
  const older = useOlderOperations(list === "operations", clusterId);
  const { rows, isLoading, error, olderEvents } = useRows(list, clusterId, about, older.operations);
  const name = useConsole((state) => (clusterId ? (state.clusters[clusterId]?.name ?? null) : null));
  const object = about ? nameOf(about, null, () => "") : name;
  const title = object ? t("titleOf", { list: t(`titles.${list}`), name: object }) : t(`titles.${list}`);
  return (
    <ObjectList
      key={`${list} ${clusterId} ${about ? addressOf(about) : ""}`}
      title={title}
      list={list}
      rows={rows}
      emptyText={error ? "failed" : isLoading ? "loading" : "empty"}
    >
      {rows.length === 0 && list === "groups" && clusterId ? (
        <VerbButton
          id="new-application"
          look="primary"
          className="mx-4"
          on={{ kind: "cluster", clusterId }}
        />
      ) : null}
      {rows.length === 0 && about?.kind === "group" && list === "resources" ? (
        <VerbButton id="new-resource" look="primary" className="mx-4" on={about} />
      ) : null}
      {older.error ? <ProblemView problem={toProblem(older.error)} /> : null}
      {older.showMore ? (
        <Button className="m-3" disabled={older.isFetching} onClick={older.showMore}>
          {t("older")}
        </Button>
      ) : null}
      {list === "events" && rows.length > 0 ? <OlderButton of={olderEvents} /> : null}
    </ObjectList>
  );
}
