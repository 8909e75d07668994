"use client";
import { useTranslations } from "use-intl";
import { Age } from "@/components/console/age";
import { useConsole, useHeard } from "@/components/console/use-console";
import { Badge } from "@/components/ui/badge";
import type { StorageRow } from "@/features/storage/disks/model/storage-row";
import type { ClusterState } from "@/protocol/console-state";

/** The nodes that see a disk, those whose agent is silent with the age of their last report. */
export function SeeingNodes({ nodes, row }: { nodes: ClusterState["nodes"]; row: StorageRow }) {
  const t = useTranslations("storage");
  if (row.seenBy.length === 0)
    return row.missing ? (
      <Badge tone="bad">{t("noNode")}</Badge>
    ) : (
      <Badge tone="unknown">{t("use.unknown")}</Badge>
    );
  return row.seenBy.map(({ node }, index) => (
    <span key={node}>
      {index > 0 ? ", " : null}
      {node}
      <ReportAge serverId={nodes[node]?.serverId ?? ""} />
    </span>
  ));
}

function ReportAge({ serverId }: { serverId: string }) {
  const t = useTranslations("storage");
  const server = useConsole((state) => state.servers[serverId]);
  const heard = useHeard(serverId);
  if (!server || server.connection === "connected") return null;
  return (
    <span data-last-report className="text-ink-soft">
      {" "}
      ({t("lastReport")} <Age ago at={heard ?? server.report?.at ?? null} />)
    </span>
  );
}
