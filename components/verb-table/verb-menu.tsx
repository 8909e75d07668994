"use client";
import { Menu } from "@base-ui/react/menu";
import { Fragment } from "react";
import { useTranslations } from "use-intl";
import { useConsole } from "@/components/console/use-console";
import type { Place } from "@/components/place/place";
import { itemClass, separatorClass } from "@/components/ui/menu-parts";
import { barMenu, type MenuShape, objectMenu } from "@/components/verb-table/menu-shape";
import type { BarMenu } from "@/components/verbs/menu-names";
import { type OfferedVerb, useVerbs } from "@/components/verbs/use-verbs";
import { Submenu, VerbItem } from "@/components/verbs/verb-item";
import { clusterPages } from "@/features/pages";

/** The commands of a menu of the bar. Inside a Menu popup, as all here. */
export function BarMenuItems({ menu, places }: { menu: BarMenu; places: readonly Place[] }) {
  return <Lines shape={barMenu(menu)} offered={useVerbs(places)} />;
}

/** The commands that concern what is chosen. */
export function ObjectMenuItems({ places }: { places: readonly Place[] }) {
  const offered = useVerbs(places);
  const [first] = places;
  const state = useConsole((all) => all);
  return first ? <Lines shape={objectMenu(first, state)} offered={offered} /> : null;
}

/** The commands of the selected object or of the page, and its cluster's in a submenu. Without any: the cluster's. */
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
  const hasOwnCommands = first.kind in clusterPages && objectMenu(first).length > 0;
  if (!("name" in first || hasOwnCommands)) return cluster;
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
