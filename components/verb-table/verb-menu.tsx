"use client";
import { Menu } from "@base-ui/react/menu";
import { ChevronRight } from "lucide-react";
import { Fragment, type ReactNode } from "react";
import { useTranslations } from "use-intl";
import { useConsole } from "@/components/console/use-console";
import type { Place } from "@/components/place/place";
import { itemClass, popupClass, separatorClass } from "@/components/ui/menu-parts";
import { barMenu, type MenuShape, objectMenu } from "@/components/verb-table/menu-shape";
import type { BarMenu } from "@/components/verbs/menu-names";
import { type OfferedVerb, useVerbs } from "@/components/verbs/use-verbs";

/** The commands of a menu of the bar. Inside a Menu popup, as all here. */
export function BarMenuItems({ menu, places }: { menu: BarMenu; places: readonly Place[] }) {
  return <Lines shape={barMenu(menu)} offered={useVerbs(places)} />;
}

/** The commands that concern what is chosen. */
export function ObjectMenuItems({ places }: { places: readonly Place[] }) {
  const offered = useVerbs(places);
  const [first] = places;
  const creating = useConsole(
    (state) => first?.kind === "cluster" && Boolean(state.clusters[first.clusterId]?.creation),
  );
  return first ? <Lines shape={objectMenu(first, creating === true)} offered={offered} /> : null;
}

/** The commands of the selected object, and its cluster's in a submenu. On a page without an object: the cluster's. */
export function ActionMenuItems({ places }: { places: readonly Place[] }) {
  const t = useTranslations("verbs");
  const [first] = places;
  const clusterId = first && "clusterId" in first ? first.clusterId : null;
  const name = useConsole((state) => (clusterId ? state.clusters[clusterId]?.name : undefined));
  if (!first || !("clusterId" in first || first.kind === "server"))
    return (
      <Menu.Item disabled className={itemClass}>
        {t("why.not-here")}
      </Menu.Item>
    );
  if (!clusterId) return <ObjectMenuItems places={places} />;
  const cluster = <ObjectMenuItems places={[{ kind: "cluster", clusterId }]} />;
  if (!("name" in first)) return cluster;
  return (
    <>
      <ObjectMenuItems places={places} />
      <Menu.Separator className={separatorClass} />
      <Submenu label={t("submenu.cluster", { name: name ?? "" })}>{cluster}</Submenu>
    </>
  );
}

function Lines({ shape, offered }: { shape: MenuShape; offered: readonly OfferedVerb[] }) {
  const t = useTranslations("verbs");
  const item = (id: string) => {
    const found = offered.find(({ verb }) => verb.id === id);
    return found ? <VerbItem key={id} offered={found} /> : null;
  };
  return shape.map((lines, index) => (
    <Fragment key={JSON.stringify(lines)}>
      {index > 0 ? <Menu.Separator className={separatorClass} /> : null}
      {lines.map((line) =>
        typeof line === "string" ? (
          item(line)
        ) : (
          <Submenu key={line.submenu} label={t(`submenu.${line.submenu}`)}>
            {line.verbs.map(item)}
          </Submenu>
        ),
      )}
    </Fragment>
  ));
}

/** A verb, greyed with the reason while it cannot act. If it has targets to choose from, they are in a submenu. */
function VerbItem({ offered: { verb, label, why, run, choices } }: { offered: OfferedVerb }) {
  const t = useTranslations("verbs");
  if (choices.length > 0)
    return (
      <Submenu label={label.replace("…", "")} verb={verb.id}>
        {choices.map((choice) => (
          <Menu.Item key={choice.name} className={itemClass} onClick={choice.run}>
            {choice.name}
          </Menu.Item>
        ))}
        <Menu.Separator className={separatorClass} />
        <Menu.Item className={itemClass} onClick={run}>
          {t("selectNode")}
        </Menu.Item>
      </Submenu>
    );
  return (
    // Not `disabled`: it must take the focus to say why.
    <Menu.Item
      className={itemClass}
      aria-disabled={why !== null}
      closeOnClick={why === null}
      onClick={run}
      title={why ?? undefined}
      aria-description={why ?? undefined}
      data-verb={verb.id}
    >
      <span className="flex-1">{label}</span>
      {verb.shortcut ? (
        <kbd className="font-sans text-xs opacity-70">{verb.shortcut.replace("Control", "Ctrl")}</kbd>
      ) : null}
    </Menu.Item>
  );
}

function Submenu({ label, verb, children }: { label: string; verb?: string; children: ReactNode }) {
  return (
    <Menu.SubmenuRoot>
      <Menu.SubmenuTrigger className={itemClass} data-verb={verb}>
        <span className="flex-1">{label}</span>
        <ChevronRight size={13} aria-hidden className="opacity-70" />
      </Menu.SubmenuTrigger>
      <Menu.Portal>
        <Menu.Positioner className="z-50" alignOffset={-4}>
          <Menu.Popup className={popupClass}>{children}</Menu.Popup>
        </Menu.Positioner>
      </Menu.Portal>
    </Menu.SubmenuRoot>
  );
}
