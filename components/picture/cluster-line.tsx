"use client";
import { memo } from "react";
import { useTranslations } from "use-intl";
import { usePhrase } from "@/components/i18n/use-phrase";
import { addressOf } from "@/components/place/place";
import { StateBadge } from "@/components/state/state-badge";
import { Badge } from "@/components/ui/badge";
import { Link } from "@/components/ui/link";
import type { ClusterState } from "@/protocol/console-state";

/** One cluster among many. The browser lays out only the lines that are in view. */
export const ClusterLine = memo(function ClusterLine({ cluster }: { cluster: ClusterState }) {
  const t = useTranslations("dashboard");
  const phrase = usePhrase();
  const warnings = cluster.attention.filter(
    ({ level, acknowledged, causedBy }) => level !== "notice" && !acknowledged && !causedBy,
  ).length;
  return (
    <li data-cluster={cluster.name} className="h-8 [content-visibility:auto] max-md:h-11">
      <Link
        href={addressOf({ kind: "cluster", clusterId: cluster.id })}
        className="flex h-full items-center gap-3 px-3 outline-offset-[-2px] hover:bg-hover"
      >
        <strong className="truncate max-md:flex-1 md:w-44 md:shrink-0">{cluster.name}</strong>
        <StateBadge kind="cluster" state={cluster.state} since={cluster.since} />
        {warnings > 0 ? <Badge tone="warn">{t("warnings", { count: warnings })}</Badge> : null}
        <span className="min-w-0 flex-1 truncate text-ink-soft max-md:hidden">
          {cluster.reason ? phrase(cluster.reason) : cluster.description}
        </span>
      </Link>
    </li>
  );
});
