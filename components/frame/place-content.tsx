"use client";
import dynamic from "next/dynamic";
import { type ComponentType, useEffect } from "react";
import { useTranslations } from "use-intl";
import { useConsole } from "@/components/console/use-console";
import type { BuiltListId } from "@/components/list/list-columns";
import { isBranch } from "@/components/place/branches";
import { addressOf, type FeaturePage, type Place } from "@/components/place/place";
import { usePlace, useSelection } from "@/components/place/use-place";
import { Spinner } from "@/components/ui/spinner";
import { featurePages } from "@/features/ui";
import { applicationNamed } from "@/protocol/application-health";

/** Each kind of page in a script of its own: whoever opens the dashboard does not wait for the lists. */
const scripts = {
  dashboard: () => import("@/components/picture/dashboard"),
  cluster: () => import("@/components/picture/cluster-page"),
  application: () => import("@/components/applications/page/application-page"),
  branch: () => import("@/components/frame/branch-page"),
  list: () => import("@/components/list/list-page"),
  listWithDetails: () => import("@/components/details/list-with-details"),
  operation: () => import("@/components/operation/operation-view"),
  history: () => import("@/components/history/history-page"),
  audit: () => import("@/components/audit/audit-page"),
  people: () => import("@/components/people/people-page"),
  "api-description": () => import("@/components/api-description/api-page"),
  "past-clusters": () => import("@/components/past-clusters/past-clusters-page"),
  "past-cluster": () => import("@/components/past-clusters/past-cluster-page"),
  "first-steps": () => import("@/components/help/manual-page"),
  manual: () => import("@/components/help/manual-page"),
  "word-list": () => import("@/components/help/manual-page"),
  ...featurePages,
};
const Dashboard = dynamic(() => scripts.dashboard().then((m) => m.Dashboard));
const ClusterPage = dynamic(() => scripts.cluster().then((m) => m.ClusterPage));
const ApplicationPage = dynamic(() => scripts.application().then((m) => m.ApplicationPage));
const BranchPage = dynamic(() => scripts.branch().then((m) => m.BranchPage));
const ListPage = dynamic(() => scripts.list().then((m) => m.ListPage));
const ListWithDetails = dynamic(() => scripts.listWithDetails().then((m) => m.ListWithDetails));
const HistoryPage = dynamic(() => scripts.history().then((m) => m.HistoryPage));
const AuditPage = dynamic(() => scripts.audit().then((m) => m.AuditPage));
const PeoplePage = dynamic(() => scripts.people().then((m) => m.PeoplePage));
const ApiPage = dynamic(() => scripts["api-description"]().then((m) => m.ApiPage));
const ManualPage = dynamic(() => scripts.manual().then((m) => m.ManualPage));
const PastClustersPage = dynamic(() => scripts["past-clusters"]().then((m) => m.PastClustersPage));
const PastClusterPage = dynamic(() => scripts["past-cluster"]().then((m) => m.PastClusterPage));
const OperationView = dynamic(() => scripts.operation().then((m) => m.OperationView));
const pagesOfFeatures = Object.fromEntries(
  Object.entries(featurePages).map(([kind, load]) => [kind, dynamic(load as () => Promise<AnyPage>)]),
) as Record<FeaturePage["kind"], AnyPage>;
type AnyPage = ComponentType<FeaturePage>;
const isOfFeature = (place: Place): place is FeaturePage => place.kind in featurePages;

const listIn: Partial<Record<Place["kind"], BuiltListId>> = {
  server: "servers",
  // The page of an application's part lists its resources.
  group: "resources",
  resource: "resources",
  network: "networks",
  interface: "interfaces",
  node: "nodes",
  "resource-type": "resource-types",
  "fence-device": "fence-devices",
  "operations-of": "operations",
};

function pageOf(place: Place): keyof typeof scripts {
  if (place.kind in scripts) return place.kind as keyof typeof scripts;
  if (isBranch(place)) return "branch";
  if (place.kind === "group") return "application";
  return place.kind === "events" ? "list" : "listWithDetails";
}

/** The page of an address. Except for an application, an object's page is the list that holds it, with details beneath. */
export function PlaceContent() {
  const t = useTranslations("frame");
  const common = useTranslations("common");
  const place = usePlace();
  const { selected } = useSelection();
  const known = useConsole(
    (state) => place && (!("clusterId" in place) || place.clusterId in state.clusters),
  );
  const isApplication = useConsole((state) => {
    const cluster = place?.kind === "group" && state.clusters[place.clusterId];
    return cluster && applicationNamed(cluster, place.name) !== null;
  });
  const told = useConsole(() => true);
  const page = place && pageOf(place);
  // Asked for while the first snapshot is under way, not after it.
  useEffect(() => {
    if (page) void scripts[page]();
  }, [page]);
  if (!told)
    return (
      <div className="p-6">
        <Spinner label={common("loading")} />
      </div>
    );
  if (!place || !known) return <p className="p-6">{t("notFound")}</p>;
  if (place.kind === "dashboard") return <Dashboard />;
  if (place.kind === "audit") return <AuditPage />;
  if (place.kind === "cluster") return <ClusterPage clusterId={place.clusterId} />;
  if (place.kind === "group" && isApplication)
    return <ApplicationPage key={addressOf(place)} clusterId={place.clusterId} name={place.name} />;
  if (isBranch(place)) return <BranchPage branch={place} />;
  if (place.kind === "people") return <PeoplePage />;
  if (place.kind === "api-description") return <ApiPage />;
  if (place.kind === "past-clusters") return <PastClustersPage />;
  if (place.kind === "past-cluster") return <PastClusterPage key={place.id} id={place.id} />;
  if (place.kind === "first-steps" || place.kind === "word-list") return <ManualPage only={place.kind} />;
  if (place.kind === "manual") return <ManualPage />;
  if (place.kind === "history") {
    const { clusterId, about, incident } = place;
    // A new page for each address: another incident or object begins at its own time and filter.
    return <HistoryPage key={addressOf(place)} clusterId={clusterId} about={about} incident={incident} />;
  }
  if (isOfFeature(place)) {
    const Page = pagesOfFeatures[place.kind];
    return <Page {...place} />;
  }
  if (place.kind === "operation")
    return (
      <div className="h-full overflow-auto p-4">
        <OperationView id={place.id} />
      </div>
    );
  const list = listIn[place.kind] ?? (place.kind as BuiltListId);
  const clusterId = "clusterId" in place ? place.clusterId : null;
  if (page === "list") return <ListPage list={list} clusterId={clusterId} />;
  const own = "name" in place || place.kind === "server" ? [place] : [];
  return (
    <ListWithDetails
      list={list}
      clusterId={clusterId}
      about={place.kind === "group" ? place : undefined}
      detailed={selected.length > 0 ? selected : own}
    />
  );
}
