"use client";
import { useTranslations } from "use-intl";
import type { DataPanelProps } from "@/components/data-sets/data-kind";
import { Badge } from "@/components/ui/badge";
import { Panel } from "@/components/ui/panel";
import { VerbButton } from "@/components/verbs/verb-button";

/** Which nodes reach each shared disk. */
export function SharedDiskPanel({ cluster, resources }: DataPanelProps) {
  const t = useTranslations("sharedDisks.panel");
  const disks = cluster.sharedDisks.filter(({ name }) => resources.includes(name));
  if (disks.length === 0) return null;
  return (
    <Panel title={t("title")}>
      {disks.map(({ name, nodes }) => (
        <p key={name} className="flex flex-wrap items-center gap-2">
          {name}
          {nodes.map(({ node, reaches, lostPaths }) => {
            const tone = reaches === null ? "unknown" : !reaches ? "bad" : lostPaths > 0 ? "warn" : "good";
            return (
              <Badge key={node} tone={tone}>
                {t(`reach.${tone}`, { node })}
              </Badge>
            );
          })}
        </p>
      ))}
      <VerbButton
        id="fence-by-reservations"
        on={{ kind: "storage", clusterId: cluster.id }}
        className="self-start"
      />
    </Panel>
  );
}
