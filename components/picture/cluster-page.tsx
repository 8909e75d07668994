"use client";
import { NoEventsNotice } from "@/components/adopt/no-events-notice";
import { AttentionList } from "@/components/attention/attention-list";
import { useCluster } from "@/components/console/use-console";
import { DriftNotice } from "@/components/drift/drift-notice";
import { usePhrase } from "@/components/i18n/use-phrase";
import { ListPage } from "@/components/list/list-page";
import { ClusterPicture } from "@/components/picture/cluster-picture";
import { WitnessLine } from "@/components/picture/witness-line";
import { StateBadge } from "@/components/state/state-badge";
import { uiFeatures } from "@/features/ui";
import { partsOf } from "@/protocol/feature-list";

const clusterNotices = partsOf(uiFeatures, "clusterNotice");

/** Kinds with a detailed notice further down. */
const shownInFull = ["drift", ...clusterNotices.map(({ kind }) => kind)] as const;

/** A cluster's own page: its state and why, the picture, its groups. */
export function ClusterPage({ clusterId }: { clusterId: string }) {
  const cluster = useCluster(clusterId);
  const phrase = usePhrase();
  if (!cluster) return null;
  return (
    <div className="flex h-full flex-col overflow-auto">
      <header className="flex items-center gap-3 px-4 pt-3">
        <h1 className="font-semibold text-lg">{cluster.name}</h1>
        <StateBadge kind="cluster" state={cluster.state} since={cluster.since} />
        {cluster.reason ? <span className="text-ink-soft">{phrase(cluster.reason)}</span> : null}
      </header>
      {partsOf(uiFeatures, "clusterLine").map((Line) => (
        <Line key={Line.name} cluster={cluster} />
      ))}
      <div className="px-4 pt-3">
        <AttentionList clusters={[cluster]} without={shownInFull} />
      </div>
      <DriftNotice cluster={cluster} />
      {clusterNotices.map(({ kind, Notice }) => (
        <Notice key={kind} cluster={cluster} />
      ))}
      {cluster.tellsEvents ? null : <NoEventsNotice clusterId={clusterId} />}
      <div className="p-4">
        <ClusterPicture cluster={cluster} />
        <WitnessLine cluster={cluster} />
      </div>
      <div className="min-h-52 flex-1 border-line border-t">
        <ListPage list="groups" clusterId={clusterId} />
      </div>
      {partsOf(uiFeatures, "clusterPanel").map((Panel) => (
        <Panel key={Panel.name} clusterId={clusterId} />
      ))}
    </div>
  );
}
