"use client";
import { useTranslations } from "use-intl";
import { Badge } from "@/components/ui/badge";
import { Panel } from "@/components/ui/panel";
import { CompareNow } from "@/features/storage/synced-folders/ui/compare-now";
import type { ClusterState } from "@/protocol/console-state";

const tones = { equal: "good", differs: "warn", unknown: "unknown" } as const;

/** Whether each watched path is the same on all nodes. */
export function WatchedPathPanels({ cluster }: { cluster: ClusterState }) {
  const t = useTranslations("syncedFolders.watch");
  return cluster.watchedPaths.map(({ group, path, state: reported }) => {
    const state = cluster.state === "unknown" ? "unknown" : reported;
    return (
      <Panel
        key={group + path}
        title={t("panel", { path, group })}
        badge={<Badge tone={tones[state]}>{t(state)}</Badge>}
      >
        <CompareNow clusterId={cluster.id} path={path} />
      </Panel>
    );
  });
}
