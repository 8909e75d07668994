"use client";
import { useQuery } from "@tanstack/react-query";
import { type ReactNode, useState } from "react";
import { useTranslations } from "use-intl";
import { callApi, INSPECTION_SECONDS } from "@/components/console/api-client";
import { useCluster, useConsole } from "@/components/console/use-console";
import { useRequestOperation } from "@/components/console/use-request-operation";
import { ProblemView } from "@/components/operation/problem-view";
import { JoinLine } from "@/components/servers/join-line";
import { Button } from "@/components/ui/button";
import { Checkbox } from "@/components/ui/field";
import { Spinner } from "@/components/ui/spinner";
import { closeDialog } from "@/components/verbs/dialog-request";
import { VerbButton } from "@/components/verbs/verb-button";
import { WizardFrame, type WizardPage } from "@/components/wizard/wizard-frame";
import type { FoundService } from "@/features/service-discovery/protocol";
import { proposedName } from "@/features/service-protection/model/names";
import { relatedServices } from "@/features/service-protection/model/related-services";
import { foldersOf, isBadFolder, type Selection } from "@/features/service-protection/model/selection";
import { DEFAULT_LAST_COPY_SECONDS } from "@/features/service-protection/protocol";
import {
  type Destination,
  DestinationPage,
  freeDisks,
  isComplete,
  takenNames,
} from "@/features/service-protection/ui/destination-page";
import { PlanPage } from "@/features/service-protection/ui/plan-page";
import { ProtectionProgress } from "@/features/service-protection/ui/protection-progress";
import { SelectionPage } from "@/features/service-protection/ui/selection-page";
import { type PairServers, StandbyPage } from "@/features/service-protection/ui/standby-page";
import { Cures } from "@/features/ui-forms";
import { toProblem } from "@/protocol/problem";

interface Props {
  serverId: string;
  found: readonly FoundService[];
  serviceId: string;
}

export function ProtectionWizard({ serverId, found, serviceId }: Props) {
  const t = useTranslations("serviceProtection");
  const dialogs = useTranslations("dialogs");
  const server = useConsole((state) => state.servers[serverId]);
  // The pages stay as they are while the operation makes a cluster.
  const [clusterId, setClusterId] = useState(server?.clusterId ?? null);
  const cluster = useCluster(clusterId ?? "");
  const node =
    Object.values(cluster?.nodes ?? {}).find((each) => each.serverId === serverId)?.name ??
    server?.hostname ??
    "";
  const [pair, setPair] = useState<PairServers>({ serverId, standbyServerId: "" });
  const [at, go] = useState(0);
  const [selection, select] = useState<Selection>({
    services: relatedServices(found, serviceId).map(({ id }) => id),
    leftOut: [],
    added: "",
  });
  const [destination, setDestination] = useState<Destination>({
    disk: freeDisks(cluster)[0] ?? null,
    name: proposedName(serviceId, takenNames(cluster)),
    address: "",
    lastCopySeconds: DEFAULT_LAST_COPY_SECONDS,
  });
  const { request, reset, operation, problem, sending } = useRequestOperation();

  const { disk, name, address, store, sshPort, sizeMib, encrypt, lastCopySeconds } = destination;
  const group = cluster?.resources[disk ?? ""]?.group ?? name;
  const wishes = {
    address,
    services: selection.services,
    folders: foldersOf(found, selection),
    ...(disk === null && { name, store, sshPort, sizeMib, encrypt }),
  };
  const onCluster = { ...wishes, node, disk };
  const onPair = { ...wishes, ...pair };
  const draft = clusterId
    ? ({ type: "service.protect", clusterId, ...onCluster } as const)
    : ({ type: "service.protect-on-new-pair", ...onPair } as const);
  const plan = useQuery({
    queryKey: ["protection-plan", draft],
    queryFn: ({ signal }) =>
      clusterId
        ? callApi("planProtection", {
            params: { id: clusterId },
            body: onCluster,
            signal,
            seconds: INSPECTION_SECONDS,
          })
        : callApi("planProtectedPair", { body: onPair, signal, seconds: INSPECTION_SECONDS }),
    enabled: at === (clusterId ? 2 : 3) && !operation,
    retry: false,
    gcTime: 0,
    refetchOnWindowFocus: false,
  });
  const planned = plan.isFetching || plan.error ? undefined : plan.data;
  const isAccepted = planned?.refusals.length === 0;
  const shownProblem = problem ?? (plan.error && toProblem(plan.error));

  const page = (
    id: "selection" | "standby" | "destination" | "plan",
    content: ReactNode,
    isAnswered: boolean,
  ): WizardPage => ({
    id,
    content,
    title: t(`${id}.title`),
    intro: t(`${id}.intro`, { node }),
    blocked: isAnswered ? null : t(`${id}.blocked`),
  });
  const pages = [
    page(
      "selection",
      <SelectionPage found={found} selection={selection} onChange={select} />,
      wishes.services.length > 0 && !wishes.folders.some(isBadFolder),
    ),
    ...(clusterId
      ? []
      : [page("standby", <StandbyPage pair={pair} onChange={setPair} />, pair.standbyServerId !== "")]),
    page(
      "destination",
      <DestinationPage
        cluster={cluster}
        serverIds={[serverId, pair.standbyServerId]}
        destination={destination}
        onChange={setDestination}
      />,
      isComplete(destination, cluster),
    ),
    page(
      "plan",
      operation ? (
        <ProtectionProgress operation={operation} />
      ) : (
        <>
          {shownProblem ? <ProblemView problem={shownProblem} /> : null}
          {shownProblem?.code === "watchdog.console-not-joined" ? <JoinLine /> : null}
          {planned ? (
            <PlanPage
              plan={planned}
              clusterId={clusterId}
              group={group}
              node={node}
              lastCopySeconds={lastCopySeconds}
              onAllow={(seconds) => setDestination({ ...destination, lastCopySeconds: seconds })}
            />
          ) : null}
          {encrypt === false || planned?.refusals.some(({ code }) => code.startsWith("disk.no-ipsec")) ? (
            <Checkbox
              label={t("plan.clearText")}
              checked={encrypt === false}
              onChange={(event) =>
                setDestination({ ...destination, encrypt: event.target.checked ? false : undefined })
              }
            />
          ) : null}
          <Cures
            findings={planned?.refusals}
            clusterId={clusterId}
            serverIds={[serverId, pair.standbyServerId]}
            onCured={() => void plan.refetch()}
          />
          {plan.isFetching ? (
            <p className="flex items-center gap-2">
              <Spinner /> {t("plan.checking")}
            </p>
          ) : null}
          {plan.isFetching || isAccepted ? null : (
            <Button className="self-start" onClick={() => void plan.refetch()}>
              {t("plan.again")}
            </Button>
          )}
        </>
      ),
      isAccepted && !sending && !operation,
    ),
  ];
  function startAgain(): void {
    reset();
    setClusterId(server?.clusterId ?? null);
    go(0);
  }
  const closing = operation && (
    <>
      {operation.state === "failed" ? <Button onClick={startAgain}>{dialogs("back")}</Button> : null}
      {operation.state === "succeeded" && operation.clusterId ? (
        <VerbButton
          id="start-drill"
          on={{ kind: "group", clusterId: operation.clusterId, name: group }}
          look="primary"
        />
      ) : null}
      <Button onClick={closeDialog}>{dialogs("close")}</Button>
    </>
  );
  return (
    <WizardFrame
      title={t("title")}
      pages={pages}
      at={at}
      onGo={go}
      finish={t("action")}
      onFinish={() => request({ ...draft, store: planned?.store, lastCopySeconds })}
      closing={closing ?? undefined}
    />
  );
}
