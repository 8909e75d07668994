"use client";
import { ChevronRight } from "lucide-react";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { useConsole } from "@/components/console/use-console";
import type { Place } from "@/components/place/place";
import { nameOf } from "@/components/tree/tree-items";
import { Sheet } from "@/components/ui/sheet";
import { barMenu, type MenuLine, objectMenu } from "@/components/verb-table/menu-shape";
import { useVerbs } from "@/components/verbs/use-verbs";

/** The commands of the object shown, for touch screens. A disabled command says why. */
export function CommandSheet({ targets, close }: { targets: readonly Place[]; close: () => void }) {
  const t = useTranslations("verbs");
  const titles = useTranslations("lists");
  const [places, setPlaces] = useState(targets);
  const offered = useVerbs(places);
  const state = useConsole((all) => all);
  const [first] = places;
  if (!first) return null;
  const clusterId = "clusterId" in first ? first.clusterId : null;
  const cluster = clusterId ? state?.clusters[clusterId] : undefined;
  const own = objectMenu(first, state);
  const all = (own.length > 0 ? own : barMenu("file")).flat();
  const line = (id: string) => {
    const found = offered.find(({ verb }) => verb.id === id);
    return found ? (
      <li key={id}>
        <button
          type="button"
          data-verb={id}
          aria-disabled={found.why !== null}
          onClick={() => {
            if (found.why !== null) return;
            close();
            found.run();
          }}
          className="flex min-h-11 w-full flex-col items-start justify-center px-4 py-1 text-left active:bg-hover"
        >
          <span className={found.why === null ? undefined : "text-ink-soft"}>{found.label}</span>
          {found.why === null ? null : <span className="text-ink-soft text-xs">{found.why}</span>}
        </button>
      </li>
    ) : null;
  };
  const lines = (each: MenuLine) =>
    typeof each === "string" ? (
      line(each)
    ) : (
      <li key={each.submenu}>
        <h3 className="px-4 pt-3 pb-1 font-semibold text-ink-soft text-xs">{t(`submenu.${each.submenu}`)}</h3>
        <ul>{each.verbs.map(line)}</ul>
      </li>
    );
  return (
    <Sheet side="bottom" title={nameOf(first, state, (key) => titles(`titles.${key}`))} onClose={close}>
      <ul className="py-1">
        {/* Submenus last: a command below a heading would seem to belong to it. */}
        {all.filter((each) => typeof each === "string").map(lines)}
        {all.filter((each) => typeof each !== "string").map(lines)}
        {cluster && first.kind !== "cluster" ? (
          <li className="mt-1 border-line border-t">
            <button
              type="button"
              onClick={() => setPlaces([{ kind: "cluster", clusterId: cluster.id }])}
              className="flex min-h-11 w-full items-center justify-between px-4 active:bg-hover"
            >
              {t("submenu.cluster", { name: cluster.name })}
              <ChevronRight size={16} aria-hidden />
            </button>
          </li>
        ) : null}
      </ul>
    </Sheet>
  );
}
