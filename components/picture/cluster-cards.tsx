"use client";
import { GitCompareArrows } from "lucide-react";
import { useTranslations } from "use-intl";
import { usePhrase } from "@/components/i18n/use-phrase";
import { ClusterPicture } from "@/components/picture/cluster-picture";
import { WitnessLine } from "@/components/picture/witness-line";
import { addressOf } from "@/components/place/place";
import { StateBadge } from "@/components/state/state-badge";
import { Badge } from "@/components/ui/badge";
import { Link } from "@/components/ui/link";
import type { ClusterState } from "@/protocol/console-state";

/** Each cluster with its state and picture. */
export function ClusterCards({ clusters }: { clusters: readonly ClusterState[] }) {
  const drift = useTranslations("drift");
  const phrase = usePhrase();
  return (
    <div className="mt-4 grid gap-4 min-[1500px]:grid-cols-2">
      {clusters.map((cluster) => (
        <section
          key={cluster.id}
          data-cluster={cluster.name}
          className="rounded-md border border-line bg-surface"
        >
          <header className="flex flex-wrap items-center gap-x-3 gap-y-1 border-line border-b px-3 py-2">
            <h2 className="font-semibold text-[15px]">
              <Link href={addressOf({ kind: "cluster", clusterId: cluster.id })} className="hover:underline">
                {cluster.name}
              </Link>
            </h2>
            <StateBadge kind="cluster" state={cluster.state} since={cluster.since} />
            {cluster.drift ? (
              <Badge tone="warn">
                <GitCompareArrows size={12} aria-hidden />
                {drift("count", { count: cluster.drift.count })}
              </Badge>
            ) : null}
            {cluster.reason ? <span className="min-w-0 text-ink-soft">{phrase(cluster.reason)}</span> : null}
          </header>
          <div className="p-3">
            <ClusterPicture cluster={cluster} />
            <WitnessLine cluster={cluster} />
          </div>
        </section>
      ))}
    </div>
  );
}
