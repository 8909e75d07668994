"use client";
import { CircleCheck, Clock } from "lucide-react";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { AttentionLine } from "@/components/attention/attention-line";
import { worstFirst } from "@/components/attention/attention-rows";
import { useConsoleView } from "@/components/console/use-console";
import { Button } from "@/components/ui/button";
import type { Attention, AttentionKind } from "@/protocol/attention";
import type { ClusterState } from "@/protocol/console-state";

const MORE_ITEMS = 25;

interface Props {
  clusters: readonly ClusterState[];
  /** Items about the console itself. */
  ofConsole?: readonly Attention[];
  /** Kinds that the page shows in notices of their own. */
  without?: readonly AttentionKind[];
  /** How many items are shown before "Show More"; default: all. */
  first?: number;
}

/** Everything that needs attention, worst first; a single line if there is nothing. */
export function AttentionList({
  clusters,
  ofConsole = [],
  without = [],
  first = Number.POSITIVE_INFINITY,
}: Props) {
  const [limit, setLimit] = useState(first);
  const t = useTranslations("attention");
  const isSilent = useConsoleView((view) => view.status === "silent");
  const all = worstFirst(clusters, ofConsole);
  const items = all.filter(({ item }) => !without.includes(item.kind));
  const open = items.filter(({ item }) => item.acknowledged === null);
  const seen = items.filter(({ item }) => item.acknowledged !== null);
  const lines = (shown: typeof items) => (
    <ul className="flex flex-col divide-y divide-line border-line border-t">
      {shown.slice(0, limit).map((row) => (
        <AttentionLine key={`${row.cluster?.id} ${row.item.id}`} row={row} named={clusters.length > 1} />
      ))}
      {shown.length > limit ? (
        <li className="px-3 py-2">
          <Button onClick={() => setLimit(limit + MORE_ITEMS)}>
            {t("more", { count: shown.length - limit })}
          </Button>
        </li>
      ) : null}
    </ul>
  );
  if (clusters.length === 0 && ofConsole.length === 0) return null;
  if (items.length === 0 && all.length > 0 && !isSilent) return null;
  return (
    <section
      aria-label={t("title")}
      data-attention-count={open.length}
      className="rounded-md border border-line bg-surface"
    >
      {isSilent ? (
        <p className="hatched flex items-center gap-2 px-3 py-2">
          <Clock size={16} className="shrink-0" aria-hidden /> {t("unknown")}
        </p>
      ) : all.every(({ item }) => item.acknowledged !== null) ? (
        <p className="flex items-center gap-2 px-3 py-2">
          <CircleCheck size={16} className="shrink-0 text-good" aria-hidden /> {t("nothing")}
        </p>
      ) : (
        <>
          <h2 className="px-3 py-2 font-semibold text-[15px]">{t("title")}</h2>
          {open.length > 0 ? lines(open) : null}
        </>
      )}
      {seen.length > 0 ? (
        <details data-acknowledged={seen.length} className="border-line border-t">
          <summary className="cursor-pointer px-3 py-2 text-ink-soft">
            {t("acknowledge.folded", { count: seen.length })}
          </summary>
          {lines(seen)}
        </details>
      ) : null}
    </section>
  );
}
