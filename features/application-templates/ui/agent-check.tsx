"use client";
import { useQuery } from "@tanstack/react-query";
import { useTranslations } from "use-intl";
import { callApi } from "@/components/console/api-client";
import { useSettled } from "@/components/history/use-settled";
import { usePhrase } from "@/components/i18n/use-phrase";
import { Spinner } from "@/components/ui/spinner";
import { uncheckedNodes } from "@/features/application-templates/model/unchecked-nodes";
import type { useNodeCheck } from "@/features/application-templates/ui/use-node-check";
import { refusalOf } from "@/protocol/agent-refusal";
import type { ClusterState } from "@/protocol/console-state";
import { usualTypeOf } from "@/protocol/resource-claims";
import { isUnmountedData } from "@/protocol/unmounted-data";

interface Checked {
  type: string;
  parameters: Record<string, string>;
}

/** What the resource agent on every node says of these parameters; asked again until all accept them. */
export function useAgentCheck({ id: clusterId, nodes }: ClusterState, checked: Checked | null) {
  const asked = useSettled(JSON.stringify(checked), 400);
  return useQuery({
    queryKey: ["resource-validation", clusterId, asked],
    queryFn: ({ signal }) =>
      callApi("validateResource", { params: { id: clusterId }, body: JSON.parse(asked) as Checked, signal }),
    enabled: asked !== "null",
    refetchInterval: ({ state }) =>
      state.data?.nodes.filter(({ valid, running }) => valid && !running).length === Object.keys(nodes).length
        ? false
        : 5000,
    retry: false,
    staleTime: 3000,
  });
}

/** Nodes on which the application could not start, each with the reason. */
export function AgentCheck({
  cluster,
  resource,
  type,
  check,
  nodeCheck,
  mountPoints = [],
}: {
  cluster: ClusterState;
  /** Name of the new resource. */
  resource: string;
  type: string;
  check: ReturnType<typeof useAgentCheck>;
  nodeCheck: ReturnType<typeof useNodeCheck>;
  /** Of its group's disks. Files below them may be missing while the disk is not mounted. */
  mountPoints?: readonly string[];
}) {
  const t = useTranslations("application");
  const text = usePhrase();
  // No agent may be connected. The same check runs again when the group is created.
  if (check.error) return null;
  if (!check.data) return <Spinner />;
  for (const { node, running } of check.data.nodes) {
    const other = Object.values(cluster.resources).find(
      (each) => running && usualTypeOf(each.type) === usualTypeOf(type) && each.nodes.includes(node),
    );
    if (other)
      return (
        <p role="alert" className="text-bad">
          {text({
            code: "resource.process-of-other",
            params: { resource, group: other.group ?? other.name, node },
            fallback: "",
          })}
        </p>
      );
  }
  const refused = check.data.nodes.filter(
    ({ valid, output }) => !valid && !isUnmountedData(output, mountPoints),
  );
  if (refused.length === 0) {
    const nodes = uncheckedNodes(Object.keys(cluster.nodes), [check.data.nodes, nodeCheck.data?.nodes]).join(
      ", ",
    );
    return nodes ? (
      <p className="text-warn">{t("check.unknown", { nodes })}</p>
    ) : (
      <p className="text-good">{t("check.good")}</p>
    );
  }
  return (
    <div role="status">
      <ul data-refused={refused.length} className="flex flex-col gap-1 text-warn">
        {refused.map(({ node, output }) => {
          const refusal = refusalOf(type, node, output);
          return (
            <li key={node}>
              {refusal ? (
                text({ ...refusal, fallback: refusal.message })
              ) : (
                <>
                  {t("check.refused", { node })}
                  <pre className="select-text whitespace-pre-wrap font-mono text-xs">{output}</pre>
                </>
              )}
            </li>
          );
        })}
      </ul>
    </div>
  );
}
