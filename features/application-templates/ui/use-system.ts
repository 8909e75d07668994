"use client";
import { useTranslations } from "use-intl";
import { useConsole } from "@/components/console/use-console";
import { type NodeSystem, systemRefusal } from "@/features/application-templates/model/system-refusal";
import type { TemplateId } from "@/features/application-templates/templates/all";
import { type System, systemOf } from "@/features/application-templates/templates/system";
import { useTemplateText } from "@/features/application-templates/ui/use-template-text";
import type { ClusterState } from "@/protocol/console-state";

const named = ({ node, os }: NodeSystem) => `${node} (${os.name})`;

/** The system of the nodes that have reported theirs, and why they cannot run a template. */
export function useSystem(cluster: ClusterState, id: TemplateId): { system: System; refusal: string | null } {
  const t = useTranslations("application.system");
  const textOf = useTemplateText();
  const servers = useConsole((state) => state.servers);
  const nodes = Object.entries(cluster.nodes).flatMap(([node, { serverId }]) => {
    const os = servers?.[serverId ?? ""]?.report?.os;
    return os ? [{ node, os }] : [];
  });
  const found = systemRefusal(id, nodes);
  const refusal =
    found &&
    ("reason" in found
      ? t("refused", { node: found.on.node, reason: textOf(found.reason) })
      : t("mixed", { node: named(found.on), other: named(found.differsFrom) }));
  return { system: systemOf(nodes[0]?.os), refusal };
}
