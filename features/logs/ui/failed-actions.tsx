"use client";
import { useQuery } from "@tanstack/react-query";
import { useTranslations } from "use-intl";
import { Age } from "@/components/console/age";
import { callApi } from "@/components/console/api-client";
import { useConfigurationCheck } from "@/features/logs/ui/log-queries";
import { resourcesOf } from "@/features/logs/ui/subject";
import type { ClusterState } from "@/protocol/console-state";

type Failure = ClusterState["failures"][number];

/** An operation may print before Pacemaker records it, and for as long as it takes. */
const BEFORE_MS = 5_000;
const AFTER_MS = 60_000;
const LOOK_AGAIN_MS = 3_000;
/** The newest; the others are in the lines below. */
const SHOWN = 6;

/** What failed operations printed, newest first: the first thing to read. */
export function FailedActions({
  cluster,
  resource,
  node,
}: {
  cluster: ClusterState;
  resource: string | null;
  node: string | null;
}) {
  const t = useTranslations("logs");
  const resources = resourcesOf(cluster, resource);
  const failures = cluster.failures
    .filter((each) => resources.length === 0 || resources.includes(each.resource))
    .filter((each) => node === null || each.node === node)
    .sort((a, b) => (b.at ?? 0) - (a.at ?? 0))
    .slice(0, SHOWN);
  if (failures.length === 0) return null;
  return (
    <section aria-label={t("failedActions")} className="flex flex-col gap-2 border-line border-b p-3">
      <h2 className="font-semibold">{t("failedActions")}</h2>
      <ul className="flex flex-col gap-3">
        {failures.map((failure) => (
          <li
            key={`${failure.resource} ${failure.node} ${failure.operation}`}
            data-failed={`${failure.resource} ${failure.node}`}
            className="flex select-text flex-col gap-1"
          >
            <Failed clusterId={cluster.id} failure={failure} />
          </li>
        ))}
      </ul>
      {[...new Set(failures.map((failure) => failure.resource))].map((name) => (
        <ConfigurationNow key={name} clusterId={cluster.id} resource={name} />
      ))}
    </section>
  );
}

/** The operation with its result, the reason that its agent gave, and what was printed meanwhile. */
function Failed({ clusterId, failure }: { clusterId: string; failure: Failure }) {
  const t = useTranslations("logs");
  const { resource, node, operation, exitText, reason, at } = failure;
  const { data } = useQuery({
    queryKey: ["printed", clusterId, resource, node, at],
    enabled: at !== null,
    queryFn: ({ signal }) =>
      callApi("readLogs", {
        params: { id: clusterId },
        query: {
          resource,
          node,
          source: ["resource-agent", "service"],
          from: Math.max(0, (at ?? 0) - BEFORE_MS),
          to: (at ?? 0) + AFTER_MS,
          limit: 50,
        },
        signal,
      }),
    // Resource agents log through a daemon, which may take some seconds.
    refetchInterval: ({ state }) =>
      state.dataUpdateCount < AFTER_MS / LOOK_AGAIN_MS && Date.now() < (at ?? 0) + AFTER_MS && LOOK_AGAIN_MS,
  });
  const errors = data?.lines.filter(({ level }) => level === "error") ?? [];
  const printed = errors.length > 0 ? errors : (data?.lines ?? []);
  return (
    <>
      <p>
        {t("failedAction", { resource, node, operation, result: exitText })}{" "}
        <span className="text-ink-soft text-xs">
          <Age ago at={at} />
        </span>
      </p>
      <Printed texts={[reason, ...printed.map(({ text }) => text)]} />
    </>
  );
}

/** Whether the service takes its configuration now: also tells when a repair is enough. */
function ConfigurationNow({ clusterId, resource }: { clusterId: string; resource: string }) {
  const t = useTranslations("logs");
  const { data } = useConfigurationCheck(clusterId, resource);
  const checked = data?.nodes.filter(({ valid }) => valid !== null) ?? [];
  if (checked.length === 0) return null;
  return (
    <div className="flex flex-col gap-1">
      <h3 className="font-medium">{t("configurationNow", { resource })}</h3>
      <ul className="flex flex-col gap-1">
        {checked.map(({ node, valid, output }) => (
          <li key={node} data-configuration={`${node} ${valid ? "valid" : "wrong"}`}>
            {valid ? "✔" : "✖"} {t(valid ? "configurationValid" : "configurationWrong", { node })}
            {valid ? null : <Printed texts={[output]} />}
          </li>
        ))}
      </ul>
    </div>
  );
}

/** Each text once, as it was printed. */
function Printed({ texts }: { texts: readonly string[] }) {
  const text = [...new Set(texts.filter(Boolean))].join("\n");
  return text ? (
    <pre className="max-h-48 overflow-auto whitespace-pre-wrap rounded bg-raised px-2 py-1 font-mono text-xs [overflow-wrap:anywhere]">
      {text}
    </pre>
  ) : null;
}
