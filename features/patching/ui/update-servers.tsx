"use client";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { callApi } from "@/components/console/api-client";
import { useCluster } from "@/components/console/use-console";
import { OperationForm } from "@/components/dialogs/operation-form";
import { usePhrase } from "@/components/i18n/use-phrase";
import { ProblemView } from "@/components/operation/problem-view";
import { Button } from "@/components/ui/button";
import { Spinner } from "@/components/ui/spinner";
import { whyNeeded } from "@/features/patching/model/why-needed";
import { type UpdateScope, updatesIn } from "@/features/patching/protocol";
import { ScopeField } from "@/features/patching/ui/scope-field";
import { UpdateList } from "@/features/patching/ui/update-list";
import { toProblem } from "@/protocol/problem";

/** Shows what would be updated on each node, and updates one node after the other. */
export function UpdateServers({ clusterId }: { clusterId: string }) {
  const t = useTranslations("patching");
  const text = usePhrase();
  const cluster = useCluster(clusterId);
  const [scope, setScope] = useState<UpdateScope>("security");
  const { data, error, isFetching, refetch } = useQuery({
    queryKey: ["updates", clusterId],
    // Package sources of servers are not asked more often than the user does.
    refetchOnWindowFocus: false,
    refetchOnReconnect: false,
    retry: false,
    queryFn: ({ signal }) => callApi("checkUpdates", { params: { id: clusterId }, signal }),
  });
  const obstacle = cluster && whyNeeded(cluster);
  const nodes = data?.nodes ?? [];
  const isDue = nodes.some(
    ({ updates }) => updates && (updatesIn(scope, updates.packages).length > 0 || updates.restart !== null),
  );
  const isKnown = !error && nodes.length > 0 && nodes.every(({ updates }) => updates?.refreshed);
  return (
    <OperationForm
      title={t("title", { cluster: cluster?.name ?? "" })}
      action={t("action")}
      draft={isDue && !obstacle ? { type: "cluster.update-servers", clusterId, updates: scope } : null}
      width="large"
    >
      <p>{t("intro")}</p>
      {obstacle ? (
        <p role="note" className="rounded border border-warn bg-warn-soft p-2">
          <b className="font-medium">{t("notNow")}:</b> {text(obstacle)}
        </p>
      ) : null}
      <ScopeField value={scope} onChange={setScope} />
      <div aria-live="polite" className="flex flex-col gap-2">
        {isFetching ? <Spinner label={t("reading")} /> : null}
        {error ? <ProblemView problem={toProblem(error)} /> : null}
        {isFetching ? null : nodes.map((each) => <UpdateList key={each.node} {...each} scope={scope} />)}
        {!isFetching && isKnown && !isDue ? <p className="text-good">{t(`upToDate.${scope}`)}</p> : null}
      </div>
      {isFetching ? null : (
        <p>
          <Button onClick={() => void refetch()}>{t("again")}</Button>
        </p>
      )}
    </OperationForm>
  );
}
