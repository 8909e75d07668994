"use client";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { callApi } from "@/components/console/api-client";
import { useCluster, useConsole } from "@/components/console/use-console";
import { useRequestOperation } from "@/components/console/use-request-operation";
import { useVerdict } from "@/components/dialogs/use-verdict";
import { FencingFields } from "@/components/fencing/fencing-fields";
import { PlugField, plugWillDo } from "@/components/fencing/plug-field";
import { OperationProgress } from "@/components/operation/operation-progress";
import { ProblemView } from "@/components/operation/problem-view";
import { Button } from "@/components/ui/button";
import { Field, Select } from "@/components/ui/field";
import { closeDialog } from "@/components/verbs/dialog-request";
import type { AnalysisOutcome } from "@/components/wizard/analysis-outcome";
import { AnalysisPage } from "@/components/wizard/analysis-page";
import { addressesOn, type NodeAddress } from "@/components/wizard/node-addresses";
import { sharedDevices, useOwnDevice } from "@/components/wizard/own-device";
import { ServersPage, whyNotNode } from "@/components/wizard/servers-page";
import { WizardFrame, type WizardPage } from "@/components/wizard/wizard-frame";

/** One more server for a cluster: checked, given its addresses on the cluster's networks, and started. */
export function AddNodeWizard({ clusterId }: { clusterId: string }) {
  const t = useTranslations("wizard");
  const cluster = useCluster(clusterId);
  const [at, go] = useState(0);
  const [serverIds, setServers] = useState<string[]>([]);
  const [outcome, setOutcome] = useState<AnalysisOutcome>("running");
  const [plugs, setPlugs] = useState<Record<string, string>>({});
  const [chosen, setChosen] = useState<Record<string, string>>({});
  const { request, reset, operation, problem, sending } = useRequestOperation();
  const server = useConsole((state) => state.servers[serverIds[0] ?? ""] ?? null);
  const stored = useQuery({
    queryKey: ["definition", clusterId],
    queryFn: () => callApi("getDefinition", { params: { id: clusterId } }),
  });
  const networks = stored.data?.definition.networks ?? [];
  const devices = sharedDevices(cluster);
  const own = useOwnDevice(cluster, server);
  const offers = networks.map((network) => ({
    ...network,
    offered: addressesOn(network, server?.report ?? null),
  }));
  const interfaces: Record<string, NodeAddress> = {};
  for (const { name, offered } of offers) {
    const entry = offered.find(({ address }) => address === chosen[name]) ?? offered[0];
    if (entry) interfaces[name] = entry;
  }
  const missing = networks.filter(({ name, enabled }) => enabled && !interfaces[name]);
  const plugOf = (device: string) => plugs[device] ?? server?.hostname ?? "";
  const draft = {
    type: "cluster.add-node",
    clusterId,
    serverId: serverIds[0] ?? "",
    interfaces,
    plugs: Object.fromEntries(devices.map(({ name }) => [name, plugOf(name)])),
    fenceDevices: own.devices,
    secrets: own.ownSecrets,
  } as const;
  const findIncomplete = (): string | null => {
    if (missing.length > 0)
      return t("blocked.addNetworks", { networks: missing.map(({ name }) => name).join(", ") });
    if (devices.some(({ name }) => !plugWillDo(plugOf(name)))) return t("blocked.plugs");
    if (!own.complete) return t("blocked.fencing");
    return sending || !stored.data ? t("blocked.review") : null;
  };
  const incomplete = findIncomplete();
  const refusal = useVerdict(incomplete || operation ? null : draft);
  const shownProblem = refusal ?? problem;

  const page = (id: PageId, content: React.ReactNode, blocked: string | null): WizardPage => ({
    id,
    title: t(`addPages.${id}.title`),
    intro: t(`addPages.${id}.intro`, { name: cluster?.name ?? "" }),
    content,
    blocked,
  });
  const pages: WizardPage[] = [
    page(
      "server",
      <ServersPage single chosen={serverIds} clusterId={clusterId} onChange={setServers} />,
      !server ? t("blocked.server") : whyNotNode(server, clusterId) ? t("blocked.unfit") : null,
    ),
    page(
      "analysis",
      <AnalysisPage
        clusterName={cluster?.name ?? ""}
        serverIds={serverIds}
        clusterId={clusterId}
        onOutcome={setOutcome}
      />,
      outcome === "good" ? null : t(`blocked.analysis.${outcome}`),
    ),
    page(
      "place",
      operation ? (
        <OperationProgress operation={operation} />
      ) : (
        <>
          <ul className="list-disc pl-5">
            {offers
              .filter(({ offered }) => offered.length < 2)
              .map(({ name, subnet }) => (
                <li key={name}>
                  {name} ({subnet}):{" "}
                  {interfaces[name]
                    ? `${interfaces[name].adapter} ${interfaces[name].address}`
                    : t("add.noAddress")}
                </li>
              ))}
          </ul>
          {offers
            .filter(({ offered }) => offered.length > 1)
            .map(({ name, offered, interfaces: present }) => (
              <Field
                key={name}
                label={t("add.address", { network: name })}
                hint={t("add.addressHint", { addresses: present.map(({ address }) => address).join(", ") })}
              >
                <Select
                  value={interfaces[name]?.address}
                  onChange={(event) => setChosen({ ...chosen, [name]: event.target.value })}
                >
                  {offered.map(({ adapter, address }) => (
                    <option key={address} value={address}>
                      {adapter} {address}
                    </option>
                  ))}
                </Select>
              </Field>
            ))}
          {devices.map(({ name, type }) => (
            <PlugField
              key={name}
              label={t("add.plug", { device: name, type, node: server?.hostname ?? "" })}
              value={plugOf(name)}
              onChange={(plug) => setPlugs({ ...plugs, [name]: plug })}
            />
          ))}
          {own.needed ? (
            <FencingFields
              serverIds={serverIds}
              name={own.name}
              answers={own.answers}
              secrets={own.secrets}
              onChange={own.setAnswers}
              onSecrets={own.setSecrets}
            />
          ) : null}
          {shownProblem ? <ProblemView problem={shownProblem} /> : null}
        </>
      ),
      incomplete ?? (refusal ? t("blocked.refused") : null),
    ),
  ];
  return (
    <WizardFrame
      title={t("addTitle", { name: cluster?.name ?? "" })}
      pages={pages}
      at={at}
      onGo={go}
      finish={t("add.action")}
      onFinish={() => request(draft)}
      closing={
        operation ? (
          <>
            {operation.state === "failed" ? <Button onClick={reset}>{t("back")}</Button> : null}
            <Button onClick={closeDialog}>{t("close")}</Button>
          </>
        ) : undefined
      }
    />
  );
}

type PageId = "server" | "analysis" | "place";
