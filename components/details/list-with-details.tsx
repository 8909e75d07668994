"use client";
import type { ComponentProps } from "react";
import { Group, Panel, Separator } from "react-resizable-panels";
import { ObjectDetails } from "@/components/details/object-details";
import { ListPage } from "@/components/list/list-page";
import type { Place } from "@/components/place/place";
import { useKeptLayout } from "@/components/ui/use-kept-layout";
import { useNarrow } from "@/components/ui/use-narrow";

/** A list, and beneath it what is known of the object that is selected in it. */
export function ListWithDetails({
  detailed,
  ...listed
}: ComponentProps<typeof ListPage> & { detailed: readonly Place[] }) {
  const list = <ListPage {...listed} />;
  const layout = useKeptLayout("details");
  const narrow = useNarrow();
  if (narrow) {
    // No room for both: an object's page shows its details, a group's page also its resources.
    if (detailed.length === 0) return list;
    if (!listed.about) return <ObjectDetails places={detailed} />;
    return (
      <div className="h-full overflow-auto">
        <div className="h-96">
          <ObjectDetails places={detailed} />
        </div>
        <div className="h-72 border-line border-t">{list}</div>
      </div>
    );
  }
  return (
    <Group {...layout} orientation="vertical" className="h-full">
      <Panel id="list" minSize="20%">
        {list}
      </Panel>
      <Separator className="h-1 bg-line hover:bg-accent" />
      <Panel id="details" defaultSize="36%" minSize="10%">
        <ObjectDetails places={detailed} />
      </Panel>
    </Group>
  );
}
