"use client";
import { useCallback, useEffect, useState } from "react";
import { useTranslations } from "use-intl";
import { useConsole } from "@/components/console/use-console";
import { useRequestOperation } from "@/components/console/use-request-operation";
import { useFenceType } from "@/components/fencing/fence-device-fields";
import { secretsFor } from "@/components/fencing/fencing-answers";
import { useNameError } from "@/components/forms/use-name-error";
import { hasEnded } from "@/components/operation/operation-progress";
import { ProblemView } from "@/components/operation/problem-view";
import { Button } from "@/components/ui/button";
import { Field, Input } from "@/components/ui/field";
import { closeDialog } from "@/components/verbs/dialog-request";
import { AddressPage, useAddressCheck } from "@/components/wizard/address-page";
import type { AnalysisOutcome } from "@/components/wizard/analysis-outcome";
import { AnalysisPage } from "@/components/wizard/analysis-page";
import { CreatePage } from "@/components/wizard/create-page";
import { heartbeatNetworks, nameIsValid, toPlan, withServers } from "@/components/wizard/draft";
import { featureQuestions, hosting } from "@/components/wizard/feature-questions";
import { FencingPage, fencingIsComplete } from "@/components/wizard/fencing-page";
import { FencingTestView, useFencingTest } from "@/components/wizard/fencing-test";
import { NetworksPage, PriorityPage } from "@/components/wizard/networks-page";
import { ReviewPage, useCompiled } from "@/components/wizard/review-page";
import { ServersPage, whyNotNode } from "@/components/wizard/servers-page";
import { useDraft } from "@/components/wizard/use-draft";
import { WizardFrame, type WizardPage } from "@/components/wizard/wizard-frame";
import { HOSTED } from "@/components/wizard/wizard-hosting";
import { HostingNote } from "@/features/ui-forms";
import type { Secrets } from "@/protocol/definition";
import { findNetworks } from "@/protocol/find-networks";
import { objectNameSchema } from "@/protocol/names";

/** From joined servers to a cluster, one question per page. */
export function NewClusterWizard() {
  const t = useTranslations("wizard");
  const texts = useTranslations();
  const nameError = useNameError();
  const { draft, change, forget } = useDraft();
  const [at, go] = useState(0);
  const [secrets, setSecrets] = useState<Secrets>({});
  const [outcome, setOutcome] = useState<AnalysisOutcome>("running");
  const { request, reset, operation, problem, sending } = useRequestOperation();
  const all = useConsole((state) => state.servers);
  const clusters = useConsole((state) => state.clusters);
  const servers = draft.serverIds.flatMap((id) => all?.[id] ?? []);
  const taken = Object.values(clusters ?? {}).map(({ name }) => name);
  const fenceType = useFenceType(draft.serverIds[0] ?? "", draft.fencing.type);
  const addressCheck = useAddressCheck({ draft, servers });
  const fencingTest = useFencingTest(draft, secrets);
  const isHosted = draft.fencing.maker === HOSTED;
  const fencingComplete = isHosted
    ? hosting.isAnswered(draft, secrets)
    : fencingIsComplete(draft, secrets, fenceType.data);
  const plan = toPlan(draft, servers, secrets);
  const compiled = useCompiled(plan, at === REVIEW);
  const chooseServers = useCallback(
    (ids: string[]) =>
      change(
        withServers(
          draft,
          ids.flatMap((id) => all?.[id] ?? []),
        ),
      ),
    [change, draft, all],
  );
  // A resumed draft may name servers that were forgotten meanwhile; they are not on the list to be unticked.
  const forgotten = all !== null && operation === null && servers.length < draft.serverIds.length;
  useEffect(() => {
    if (forgotten) chooseServers(draft.serverIds);
  }, [forgotten, chooseServers, draft.serverIds]);
  const unfit = servers.some((server) => whyNotNode(server, null) !== null);
  const namesDiffer = new Set(draft.networks.map(({ name }) => name)).size === draft.networks.length;
  const namesGood = draft.networks.every(({ name }) => objectNameSchema.safeParse(name).success);
  const isRouted = !isHosted && findNetworks(servers).length === 0;
  const addressWanted = draft.address.network !== "";

  const page = (id: PageId, content: React.ReactNode, blocked: string | null): WizardPage => ({
    id,
    title: t(`pages.${id}.title`),
    intro: t(`pages.${id}.intro`),
    content,
    blocked,
  });
  const pages: WizardPage[] = [
    page(
      "name",
      <Field label={t("name")} hint={t("nameHint")} error={nameError(draft.name, taken)} required>
        <Input
          value={draft.name}
          onChange={(event) => change({ ...draft, name: event.target.value })}
          autoComplete="off"
          spellCheck={false}
        />
      </Field>,
      nameIsValid(draft, taken) ? null : t("blocked.name"),
    ),
    page(
      "servers",
      <>
        <ServersPage chosen={draft.serverIds} onChange={chooseServers} />
        <hosting.Choice
          draft={draft}
          servers={servers}
          onChange={(changes) => {
            setSecrets({});
            change(withServers({ ...draft, ...changes }, servers));
          }}
        />
        <HostingNote />
      </>,
      unfit ? t("blocked.unfit") : servers.length < 2 ? t("blocked.servers") : null,
    ),
    page(
      "analysis",
      <AnalysisPage
        clusterName={draft.name}
        serverIds={draft.serverIds}
        clusterId={null}
        routed={isHosted || isRouted}
        onOutcome={setOutcome}
      />,
      outcome === "good" ? null : t(`blocked.analysis.${outcome}`),
    ),
    page(
      "networks",
      <NetworksPage draft={draft} onChange={change} />,
      heartbeatNetworks(draft).length === 0
        ? t("blocked.networks")
        : namesDiffer && namesGood
          ? null
          : t("blocked.networkNames"),
    ),
    page("priority", <PriorityPage draft={draft} onChange={change} />, null),
    ...featureQuestions.map(([id, { title, intro, blocked, Page }]) => ({
      id,
      title: title(texts),
      intro: intro(texts),
      content: (
        <Page
          answer={draft[id]}
          onChange={(answer) => change(Object.assign({}, draft, { [id]: answer }))}
          servers={servers}
        />
      ),
      blocked: blocked(texts, draft[id], { servers, networks: draft.networks }),
    })),
    isHosted
      ? page(
          "hosting",
          <>
            <hosting.Page
              draft={draft}
              secrets={secrets}
              servers={servers}
              onChange={(changes) => change({ ...draft, ...changes })}
              onSecrets={setSecrets}
            />
            <FencingTestView test={fencingTest} complete={fencingComplete} required />
          </>,
          fencingTest.passed ? null : t(fencingComplete ? "blocked.hostingTest" : "blocked.hosting"),
        )
      : page(
          "fencing",
          <FencingPage
            draft={draft}
            secrets={secrets}
            onChange={change}
            onSecrets={setSecrets}
            test={fencingTest}
            complete={fencingComplete}
          />,
          !fencingComplete
            ? t("blocked.fencing")
            : draft.fencing.without || fencingTest.passed || fencingTest.waived
              ? null
              : t("blocked.fencingTest"),
        ),
    page(
      "address",
      isRouted && !addressWanted ? (
        <p>{t("address.routed")}</p>
      ) : (
        <AddressPage draft={draft} onChange={change} servers={servers} />
      ),
      !addressWanted || addressCheck.data?.taken === false ? null : t("blocked.address"),
    ),
    page(
      "review",
      operation ? (
        <CreatePage operation={operation} onDone={forget} onBack={reset} />
      ) : (
        <>
          {problem ? <ProblemView problem={problem} /> : null}
          <ReviewPage plan={plan} />
        </>
      ),
      compiled.data && !sending ? null : t("blocked.review"),
    ),
  ];
  const create = () =>
    request({
      type: "cluster.create",
      plan,
      secrets: secretsFor(plan.fencing.devices ?? [], secrets),
      confirmNoFencing: draft.fencing.without ? draft.fencing.confirm : null,
    });
  const closing = operation ? (
    <Button look={hasEnded(operation) ? "primary" : "plain"} onClick={closeDialog}>
      {t("close")}
    </Button>
  ) : undefined;
  return (
    <WizardFrame
      title={draft.name ? t("titleOf", { name: draft.name }) : t("title")}
      pages={pages}
      at={at}
      onGo={go}
      finish={t("create.action")}
      onFinish={create}
      closing={closing}
    />
  );
}

const pageIds = [
  "name",
  "servers",
  "analysis",
  "networks",
  "priority",
  "fencing",
  "address",
  "review",
] as const;
type PageId = (typeof pageIds)[number] | "hosting";
/** The last page; features add theirs before it. */
const REVIEW = pageIds.length - 1 + featureQuestions.length;
