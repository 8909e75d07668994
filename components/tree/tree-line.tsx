"use client";
import type { ItemInstance } from "@headless-tree/core";
import { ChevronDown, ChevronRight } from "lucide-react";
import type { MouseEvent } from "react";
import { dragProps, dropGroup, dropResource } from "@/components/picture/object-drag";
import type { Place } from "@/components/place/place";
import type { PlaceState } from "@/components/state/place-state";
import { StateDot } from "@/components/state/state-dot";
import { iconOf } from "@/components/tree/place-icons";
import type { TreeItem } from "@/components/tree/tree-items";
import { classNames } from "@/components/ui/class-names";

export const LINE_HEIGHT = 24;
/** For touch screens. */
export const TOUCH_LINE_HEIGHT = 44;

/** One line of the tree, at its height among all lines. A click selects it; the arrow or a double click folds it. */
export function TreeLine({
  item,
  place,
  label,
  state,
  here,
  top,
  height,
}: {
  item: ItemInstance<TreeItem>;
  place: Place;
  label: string;
  state: PlaceState | null;
  /** Its address is where the reader is. */
  here: boolean;
  top: number;
  height: number;
}) {
  const Icon = iconOf(place);
  const Arrow = item.isExpanded() ? ChevronDown : ChevronRight;
  const fold = () => (item.isExpanded() ? item.collapse() : item.expand());
  const clicked = ({ target, detail }: MouseEvent) => {
    item.setFocused();
    if (target instanceof Element && target.closest("[data-fold]")) fold();
    else if (detail < 2) item.primaryAction();
  };
  const clickedTwice = ({ target }: MouseEvent) => {
    if (item.isFolder() && !(target instanceof Element && target.closest("[data-fold]"))) fold();
  };
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: `getProps` sets the role.
    // biome-ignore lint/a11y/useKeyWithClickEvents: the tree handles the keys.
    <div
      {...item.getProps()}
      {...dragProps(place)}
      {...(place.kind === "node" ? dropGroup(place.clusterId, place.name) : {})}
      {...(place.kind === "group" ? dropResource(place.clusterId, place.name) : {})}
      onClick={clicked}
      onDoubleClick={clickedTwice}
      data-line={item.getId()}
      aria-current={here ? "page" : undefined}
      style={{ paddingLeft: `${item.getItemMeta().level * 14 + 6}px`, height, top }}
      className={classNames(
        "absolute inset-x-0 flex items-center gap-1.5 pr-2 outline-offset-[-2px] hover:bg-hover",
        here && "bg-accent-soft font-medium",
      )}
    >
      {item.isFolder() ? (
        <span
          data-fold
          aria-hidden
          className="-my-1 -ml-1.5 flex h-full w-[19px] shrink-0 items-center justify-end text-ink-soft hover:text-ink max-md:w-9"
        >
          <Arrow size={13} />
        </span>
      ) : (
        <span className="w-[13px] shrink-0 max-md:w-[30px]" />
      )}
      <Icon size={14} className="shrink-0 text-ink-soft" aria-hidden />
      <span className="flex-1 truncate">{label}</span>
      {state ? <StateDot kind={state.kind} state={state.state} /> : null}
    </div>
  );
}
