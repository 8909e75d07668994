"use client";
import { useTranslations } from "use-intl";
import { MetadataForm } from "@/components/forms/metadata-form";
import { ProblemView } from "@/components/operation/problem-view";
import { Checkbox, Field, Input } from "@/components/ui/field";
import { Spinner } from "@/components/ui/spinner";
import { VerbButton } from "@/components/verbs/verb-button";
import {
  type ApplicationDraft,
  type ApplicationSite,
  askedCheck,
  canRunEverywhere,
  mountPointOf,
} from "@/features/application-templates/model/application-draft";
import type { ApplicationFaults } from "@/features/application-templates/model/application-faults";
import { nodeNeeds } from "@/features/application-templates/model/node-needs";
import { templateOf } from "@/features/application-templates/templates/all";
import { AgentCheck, useAgentCheck } from "@/features/application-templates/ui/agent-check";
import { DataFields } from "@/features/application-templates/ui/data-fields";
import { DiskAdvice } from "@/features/application-templates/ui/disk-advice";
import { FarmFields } from "@/features/application-templates/ui/farm-fields";
import { InstallPackages } from "@/features/application-templates/ui/install-packages";
import { NodeCheck } from "@/features/application-templates/ui/node-check";
import { OwnConfiguration } from "@/features/application-templates/ui/own-configuration";
import { ProtectInstead } from "@/features/application-templates/ui/protect-instead";
import { ServiceField } from "@/features/application-templates/ui/service-field";
import { useFaultText } from "@/features/application-templates/ui/use-fault-text";
import type { useNodeCheck } from "@/features/application-templates/ui/use-node-check";
import type { usePartParameters } from "@/features/application-templates/ui/use-part-parameters";
import { useTemplateText } from "@/features/application-templates/ui/use-template-text";
import { Cures } from "@/features/ui-forms";
import type { ClusterState } from "@/protocol/console-state";
import { toProblem } from "@/protocol/problem";

interface Props {
  cluster: ClusterState;
  draft: ApplicationDraft;
  site: ApplicationSite;
  /** Faults to show; fields that were not edited yet have none. */
  faults: ApplicationFaults;
  part: ReturnType<typeof usePartParameters>;
  nodeCheck: ReturnType<typeof useNodeCheck>;
  onChange: (change: Partial<ApplicationDraft>) => void;
}

/** Where the application's data is, its own questions, and whether the nodes are ready for it. */
export function SettingsPage({ cluster, draft, site, faults, part, nodeCheck, onChange }: Props) {
  const t = useTranslations("application");
  const faultText = useFaultText();
  const textOf = useTemplateText();
  const { type, metadata, errors } = part;
  const { parameters } = draft;
  const template = templateOf(draft.template, draft.system);
  const [first] = template.parts;
  const isComplete = type !== "" && metadata.data && Object.keys(errors).length === 0;
  const check = useAgentCheck(cluster, isComplete ? { type, parameters } : null);
  const mountPoint = mountPointOf(draft, site);
  const findings = nodeCheck.data?.nodes.flatMap((node) => [...node.faults, ...node.warnings]) ?? [];
  return (
    <>
      {template.advice ? <p className="select-text">{textOf(template.advice)}</p> : null}
      {template.data ? <DataFields draft={draft} site={site} faults={faults} onChange={onChange} /> : null}
      {template.data && draft.data === "" ? (
        <p className="flex flex-wrap items-center gap-2 text-ink-soft text-xs">
          <VerbButton id="new-cluster-disk" on={{ kind: "cluster", clusterId: cluster.id }} />
          {t("newDiskHint")}
        </p>
      ) : null}
      {first?.type === null ? (
        <ServiceField cluster={cluster} draft={draft} error={faultText(faults.service)} onChange={onChange} />
      ) : null}
      {metadata.isFetching ? <Spinner /> : null}
      {metadata.error ? <ProblemView problem={toProblem(metadata.error)} /> : null}
      {metadata.data ? (
        <MetadataForm
          key={type}
          field="group.resources"
          metadata={metadata.data}
          values={{ ...parameters }}
          onChange={(next) => onChange({ parameters: template.follow?.(next, parameters) ?? next })}
          errors={errors}
          fresh
        />
      ) : null}
      {askedCheck(template) && !(template.guestAddress && draft.address === "") ? (
        <Field label={t("port")} hint={t("portHint")} error={faultText(faults.port)}>
          <Input
            inputMode="numeric"
            value={draft.port}
            onChange={(event) => onChange({ port: event.target.value.trim() })}
          />
        </Field>
      ) : null}
      {askedCheck(template)?.sendForSite ? (
        <Field label={t("hostName")} hint={t("hostNameHint")} error={faultText(faults.hostName)}>
          <Input value={draft.hostName} onChange={(event) => onChange({ hostName: event.target.value })} />
        </Field>
      ) : null}
      {canRunEverywhere(draft) ? (
        <div>
          <Checkbox
            label={t("everywhere")}
            checked={draft.isEverywhere}
            aria-describedby="everywhere-hint"
            onChange={(event) => onChange({ isEverywhere: event.target.checked })}
          />
          <p id="everywhere-hint" className="ml-6 text-ink-soft text-xs">
            {t("everywhereHint")}
          </p>
        </div>
      ) : null}
      {template.farm ? (
        <FarmFields cluster={cluster} draft={draft} site={site} faults={faults} onChange={onChange} />
      ) : null}
      {mountPoint && template.data ? (
        <DiskAdvice
          data={template.data}
          mountPoint={mountPoint}
          canCopy={nodeNeeds(draft, site).dataCopy !== undefined}
        />
      ) : null}
      <NodeCheck check={nodeCheck} />
      <InstallPackages clusterId={cluster.id} check={nodeCheck} />
      <Cures findings={findings} clusterId={cluster.id} onCured={nodeCheck.refetch} />
      {template.data && !template.data.isFixed ? (
        <ProtectInstead cluster={cluster} findings={findings} />
      ) : null}
      {isComplete && nodeCheck.state === "ready" ? (
        <AgentCheck
          cluster={cluster}
          check={check}
          nodeCheck={nodeCheck}
          type={type}
          resource={`${draft.name}-${first?.suffix}`}
          mountPoints={mountPoint ? [mountPoint] : []}
        />
      ) : null}
      <OwnConfiguration draft={draft} isMissing={check.data?.nodes.some(({ valid }) => !valid) ?? false} />
    </>
  );
}
