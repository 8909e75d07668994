"use client";
import { Menu } from "@base-ui/react/menu";
import { ChevronDown } from "lucide-react";
import type { Place } from "@/components/place/place";
import { Button } from "@/components/ui/button";
import { popupClass } from "@/components/ui/menu-parts";
import { useVerbs } from "@/components/verbs/use-verbs";
import type { VerbId } from "@/components/verbs/verb";
import { VerbItem } from "@/components/verbs/verb-item";

interface Props {
  ids: readonly VerbId[];
  /** The object that the commands act on. */
  on: Place;
}

/** One button for several commands. */
export const VerbMenuButton = ({ label, ...items }: Props & { label: string }) => (
  <Menu.Root>
    <Menu.Trigger render={<Button look="primary" />}>
      {label} <ChevronDown size={13} aria-hidden />
    </Menu.Trigger>
    <Menu.Portal>
      <Menu.Positioner align="end" sideOffset={2} className="z-50">
        <Menu.Popup className={popupClass}>
          <Items {...items} />
        </Menu.Popup>
      </Menu.Positioner>
    </Menu.Portal>
  </Menu.Root>
);

function Items({ ids, on }: Props) {
  const offered = useVerbs([on]);
  return ids
    .flatMap((id) => offered.filter(({ verb }) => verb.id === id))
    .map((each) => <VerbItem key={each.verb.id} offered={each} />);
}
