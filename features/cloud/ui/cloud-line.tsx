"use client";
import { useTranslations } from "use-intl";
import { providerNames } from "@/features/cloud/providers/provider-names";
import type { ClusterState } from "@/protocol/console-state";

export function CloudLine({ cluster: { cloud } }: { cluster: ClusterState }) {
  const t = useTranslations("cloud.line");
  if (!cloud) return null;
  const provider = providerNames[cloud.provider];
  return (
    <p className="px-4 pt-1 text-ink-soft text-xs">
      {cloud.range
        ? t("own", { provider, range: cloud.range })
        : t("adopted", { provider, agents: cloud.agents.join(", ") })}
    </p>
  );
}
