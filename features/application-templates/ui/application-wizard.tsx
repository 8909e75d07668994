"use client";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { useCluster } from "@/components/console/use-console";
import { useRequestOperation } from "@/components/console/use-request-operation";
import { useFreeAddress } from "@/components/forms/use-free-address";
import { isMade } from "@/components/operation/is-made";
import { OperationProgress } from "@/components/operation/operation-progress";
import { Button } from "@/components/ui/button";
import { closeDialog } from "@/components/verbs/dialog-request";
import { useRunVerb } from "@/components/verbs/use-run-verb";
import { WizardFrame, type WizardPage } from "@/components/wizard/wizard-frame";
import {
  type ApplicationDraft,
  draftOf,
  type Entered,
  nothingEntered,
  withTemplate,
} from "@/features/application-templates/model/application-draft";
import { applicationFaults } from "@/features/application-templates/model/application-faults";
import { applicationPlan, requestFor } from "@/features/application-templates/model/application-plan";
import { nodeNeeds } from "@/features/application-templates/model/node-needs";
import { templateOf } from "@/features/application-templates/templates/all";
import { AddressChoice } from "@/features/application-templates/ui/address-choice";
import { clientNetworksOf, siteOf } from "@/features/application-templates/ui/application-site";
import { ReviewPage } from "@/features/application-templates/ui/review-page";
import { SettingsPage } from "@/features/application-templates/ui/settings-page";
import { TemplatePage } from "@/features/application-templates/ui/template-page";
import { useFaultText } from "@/features/application-templates/ui/use-fault-text";
import { useGalleryChoice } from "@/features/application-templates/ui/use-gallery-choice";
import { useNodeCheck } from "@/features/application-templates/ui/use-node-check";
import { usePartParameters } from "@/features/application-templates/ui/use-part-parameters";
import { useSystem } from "@/features/application-templates/ui/use-system";
import { Prerequisites } from "@/features/ui-forms";
import type { ClusterState } from "@/protocol/console-state";

/** New Application: a whole group with its address and what runs there, from a few questions. */
export function ApplicationWizard({ clusterId }: { clusterId: string }) {
  const cluster = useCluster(clusterId);
  return cluster ? <Wizard cluster={cluster} /> : null;
}

function Wizard({ cluster }: { cluster: ClusterState }) {
  const t = useTranslations("application");
  const dialogs = useTranslations("dialogs");
  const faultText = useFaultText();
  const [at, go] = useState(0);
  const [entered, enter] = useState<Entered>({
    ...nothingEntered,
    network: clientNetworksOf(cluster.networks)[0]?.name ?? "",
  });
  const [touched, touch] = useState<ReadonlySet<string>>(new Set());
  const { system, refusal } = useSystem(cluster, entered.template);
  const { request, reset, operation, problem, sending } = useRequestOperation();

  const choice = useGalleryChoice(entered.template, (template) => enter(withTemplate(entered, template)));
  const run = useRunVerb();
  const goTo = (next: number) => {
    if (nodeCheck.installation.operation?.state === "failed") nodeCheck.installation.reset();
    if (!choice.otherDialog) return go(next);
    const place = { kind: "cluster", clusterId: cluster.id } as const;
    run({ do: "verb", id: choice.otherDialog, place, answers: { product: choice.entry } });
  };

  const site = siteOf(cluster, entered.network);
  const draft = draftOf(entered, site, system);
  const faults = applicationFaults(draft, site);
  const part = usePartParameters(cluster.id, draft, site);
  const { guestAddress } = templateOf(draft.template);
  const checks = {
    address: useFreeAddress(guestAddress ? null : cluster, draft, faults.address),
    secondAddress: useFreeAddress(cluster, { ...draft, address: draft.secondAddress }, faults.secondAddress),
  };
  const isFree = (field: keyof typeof checks) =>
    guestAddress || draft[field] === "" || checks[field].data?.taken === false;
  const isTaken = Object.values(checks).some(({ data }) => data?.taken);
  const isOnSettings = at === 2 && !faults.port && !faults.directory;
  const nodeCheck = useNodeCheck(cluster.id, isOnSettings ? nodeNeeds(draft, site) : null);
  const plan = applicationPlan(draft, site);
  const creation = { ...requestFor(plan), clusterId: cluster.id };

  const change = (next: Partial<ApplicationDraft>) => {
    touch(new Set([...touched, ...Object.keys(next)]));
    enter({ ...entered, ...next });
  };
  // What was not entered yet is missing, not wrong.
  const told = Object.fromEntries(
    Object.entries(faults).filter(([key]) => touched.has(key) || draft[key as keyof ApplicationDraft] !== ""),
  ) as typeof faults;
  const blockedBy = (...fields: (keyof ApplicationDraft)[]) =>
    faultText(fields.flatMap((field) => faults[field] ?? [])[0]) ?? null;

  const page = (id: PageId, content: React.ReactNode, blocked: string | null): WizardPage => ({
    id,
    content,
    blocked,
    title: t(`pages.${id}.title`),
    intro: t(`pages.${id}.intro`),
  });
  const pages: WizardPage[] = [
    page(
      "kind",
      <TemplatePage
        draft={draft}
        choice={choice}
        faults={told}
        refusal={refusal}
        onName={(name) => change({ name })}
      />,
      choice.asksProtection && choice.protection === null
        ? t("protection.missing")
        : choice.otherDialog
          ? null
          : refusal
            ? t("system.blocked")
            : blockedBy("template", "name"),
    ),
    page(
      "address",
      <AddressChoice cluster={cluster} draft={draft} checks={checks} faults={told} onChange={change} />,
      blockedBy("address", "secondAddress") ??
        (isFree("address") && isFree("secondAddress")
          ? null
          : t(isTaken ? "fault.notFree" : "fault.notChecked")),
    ),
    page(
      "parts",
      <SettingsPage
        cluster={cluster}
        draft={draft}
        site={site}
        part={part}
        nodeCheck={nodeCheck}
        faults={told}
        onChange={change}
      />,
      blockedBy("service", "port", "hostName", "data", "device", "directory") ??
        part.blocked ??
        (nodeCheck.state === "ready" ? null : t(`fault.${nodeCheck.state}`)),
    ),
    page(
      "review",
      operation ? (
        <OperationProgress operation={operation} />
      ) : (
        <>
          <ReviewPage cluster={cluster} draft={draft} plan={plan} problem={problem} onChange={change} />
          <Prerequisites clusterId={cluster.id} draft={creation} />
        </>
      ),
      sending || operation ? t("fault.running") : null,
    ),
  ];
  return (
    <WizardFrame
      title={t("title", { name: cluster.name })}
      pages={pages}
      at={at}
      onGo={goTo}
      finish={t("create")}
      onFinish={() => request(creation)}
      closing={
        operation ? (
          <>
            {operation.state === "failed" && !isMade(operation) ? (
              <Button onClick={reset}>{dialogs("back")}</Button>
            ) : null}
            <Button onClick={closeDialog}>{dialogs("close")}</Button>
          </>
        ) : undefined
      }
    />
  );
}

type PageId = "kind" | "address" | "parts" | "review";
