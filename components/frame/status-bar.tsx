"use client";
import { useTranslations } from "use-intl";
import { useConsole } from "@/components/console/use-console";
import type { Place } from "@/components/place/place";
import { classNames } from "@/components/ui/class-names";

interface Fact {
  text: string;
  /** Left out on narrow screens. */
  wide?: boolean;
  bad?: boolean;
}

/** Is it safe to act: what is down, quorum, coordinator, fencing and how many failures are still survived. */
export function StatusBar({ place }: { place: Place | null }) {
  const t = useTranslations("frame");
  const clusters = useConsole((state) => state.clusters);
  const all = Object.values(clusters ?? {});
  // With one cluster there is no question which.
  const id = place && "clusterId" in place ? place.clusterId : all.length === 1 ? all[0]?.id : undefined;
  const cluster = id ? clusters?.[id] : undefined;
  const outages =
    cluster?.attention.filter(({ level, causedBy }) => level === "down" && !causedBy).length ?? 0;
  const facts = cluster
    ? [
        { text: cluster.name, wide: true },
        outages > 0 ? { text: t("outages", { count: outages }), bad: true } : null,
        cluster.quorum
          ? t(cluster.quorum.quorate ? "quorum" : "noQuorum", {
              votes: cluster.quorum.votes,
              expected: cluster.quorum.expected,
            })
          : t("quorumUnknown"),
        cluster.dc ? { text: t("dc", { node: cluster.dc }), wide: true } : null,
        cluster.fencing.enabled === true
          ? t("fencingOn")
          : cluster.fencing.enabled === false
            ? t("fencingOff")
            : t("fencingUnknown"),
        typeof cluster.survives === "number"
          ? t("survives", { count: cluster.survives })
          : t("survivesUnknown"),
      ].filter((fact) => fact !== null)
    : clusters
      ? [t("clusters", { count: all.length, well: all.filter(({ state }) => state === "up").length })]
      : [];
  return (
    <footer
      data-testid="status-bar"
      className="flex min-h-6 flex-wrap items-center gap-x-2 border-line border-t bg-raised px-3 text-ink-soft text-xs"
    >
      {facts.map((fact, index) => {
        const { text, wide, bad }: Fact = typeof fact === "string" ? { text: fact } : fact;
        return (
          <span
            key={text}
            className={classNames(
              "whitespace-nowrap",
              wide && "max-md:hidden",
              bad && "font-semibold text-bad",
            )}
          >
            {index > 0 ? <span className="max-md:hidden">· </span> : null}
            {text}
          </span>
        );
      })}
    </footer>
  );
}
