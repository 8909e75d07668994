"use client";
import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { useEffect } from "react";
import { useTranslations } from "use-intl";
import { callApi } from "@/components/console/api-client";
import { makeId } from "@/components/console/make-id";
import { Queries } from "@/components/console/queries";
import type { RequestDraft } from "@/components/console/request-operation";
import { useRequestOperation } from "@/components/console/use-request-operation";
import { ProblemView } from "@/components/operation/problem-view";
import { StepList } from "@/components/operation/step-list";
import { Button } from "@/components/ui/button";
import { isManaged, type PortTable } from "@/features/firewalls/protocol";
import { PortsTable } from "@/features/firewalls/ui/ports-table";
import { REFRESHED } from "@/features/firewalls/ui/use-ports";
import type { OperationRequestInput } from "@/protocol/operation";

/** An operation on a cluster, or servers that will form or join one. */
type Subject = { clusterId: string; draft: RequestDraft } | { clusterId: string | null; serverIds: string[] };
export type PlannedChange = Subject & { disabled?: boolean; onMet?: () => void };

export const PlannedPorts = (change: PlannedChange) => (
  <Queries>
    <Preview {...change} />
  </Queries>
);

function fetchPorts(subject: Subject, signal: AbortSignal): Promise<PortTable> {
  if (!("draft" in subject)) return callApi("previewNodePorts", { body: subject, signal });
  const body = { ...subject.draft, id: makeId() } as OperationRequestInput;
  return callApi("previewPorts", { params: { id: subject.clusterId }, body, signal });
}

function Preview({ disabled, onMet, ...subject }: PlannedChange) {
  const t = useTranslations("firewall");
  const { request, sending, problem, operation } = useRequestOperation();
  const { data, error, isPlaceholderData } = useQuery({
    queryKey: ["planned ports", subject],
    queryFn: ({ signal }) => fetchPorts(subject, signal),
    placeholderData: keepPreviousData,
    ...REFRESHED,
  });
  const opened = operation?.state === "succeeded" ? operation.id : null;
  // biome-ignore lint/correctness/useExhaustiveDependencies: once for each operation that succeeded
  useEffect(() => {
    if (opened) onMet?.();
  }, [opened]);
  // The form itself says why a draft is refused.
  if (error || !data || data.servers.every(({ firewall }) => firewall === "none")) return null;

  const managed = data.servers.filter(({ firewall }) => isManaged(firewall)).map(({ serverId }) => serverId);
  const openings = data.rows
    .flatMap(({ cells }) => cells.filter(({ serverId }) => managed.includes(serverId)))
    .flatMap(({ serverId, missing }) => missing.map((each) => ({ ...each, serverId })));
  const isBusy = sending || operation?.state === "accepted" || operation?.state === "running";
  return (
    <div className="flex flex-col gap-2 rounded border border-line bg-raised p-2">
      <h3 className="font-semibold">{t("needed")}</h3>
      <PortsTable table={data} />
      {openings.length > 0 ? (
        <div className="flex items-center gap-2">
          <Button
            disabled={disabled || isBusy || isPlaceholderData}
            onClick={() => request({ type: "firewall.prepare", clusterId: subject.clusterId, openings })}
          >
            {t("open.action")}
          </Button>
          <p className="text-ink-soft text-xs">
            {t("plannedHint", {
              sources: [...new Set(openings.map(({ from }) => from.replace(/(\.\d+)\/32$|\/128$/, "$1")))]
                .sort()
                .join(", "),
            })}
          </p>
        </div>
      ) : null}
      {problem ? <ProblemView problem={problem} /> : null}
      {operation && !opened ? <StepList steps={operation.steps} /> : null}
    </div>
  );
}
