"use client";
import dynamic from "next/dynamic";
import { useTranslations } from "use-intl";
import type { DataItem } from "@/components/data-sets/data-items";
import { DataPanels } from "@/components/data-sets/data-panels";
import { EventsOf, ObjectDetails } from "@/components/details/object-details";
import type { ApplicationProps } from "@/components/feature-ui";
import { ListPage } from "@/components/list/list-page";
import { nothingSelected, useSelection } from "@/components/place/use-place";
import { Spinner } from "@/components/ui/spinner";
import { type TabPage, TabPane } from "@/components/ui/tab-pane";
import { uiFeatures } from "@/features/ui";
import { partsOf } from "@/protocol/feature-list";

const featureTabs = partsOf(uiFeatures, "applicationTab").map((tab) => ({
  ...tab,
  Content: dynamic(tab.load, {
    loading: () => (
      <div className="p-4">
        <Spinner />
      </div>
    ),
  }),
}));

export function ApplicationTabs({
  cluster,
  application,
  items,
}: ApplicationProps & { items: readonly DataItem[] }) {
  const t = useTranslations("lists");
  const { selected, select } = useSelection();
  const place = { kind: "group", clusterId: cluster.id, name: application.name } as const;
  const resources = (
    <>
      <div className="h-60">
        <ListPage list="resources" clusterId={cluster.id} about={place} />
      </div>
      {selected.length > 0 ? (
        <div className="h-72 border-line border-t">
          <ObjectDetails places={selected} />
        </div>
      ) : null}
    </>
  );
  const data = items.map((item) => <DataPanels key={item.key} cluster={cluster} item={item} />);
  const ofFeatures = (isFirst: boolean) =>
    featureTabs
      .filter((tab) => tab.isFirst === isFirst && tab.concerns(application))
      .map(({ id, Label, Content }) => ({
        id,
        label: <Label />,
        content: <Content cluster={cluster} application={application} />,
        isFlush: true,
      }));
  const pages: TabPage[] = [
    ...ofFeatures(true),
    { id: "resources", label: t("titles.resources"), content: resources, isFlush: true },
    ...(items.length > 0 ? [{ id: "data", label: t("data"), content: data, isFlush: true }] : []),
    {
      id: "events",
      label: t("events"),
      content: (
        <div className="h-96">
          <EventsOf place={place} />
        </div>
      ),
    },
    ...ofFeatures(false),
  ];
  // Commands must not act on a resource that is no longer in view.
  return <TabPane pages={pages} onChange={() => select(nothingSelected)} />;
}
