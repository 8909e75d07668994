"use client";
import { useRef, useState } from "react";
import { useTranslations } from "use-intl";
import { AttentionList } from "@/components/attention/attention-list";
import { ClusterLine } from "@/components/picture/cluster-line";
import { countLabels, searchClusters } from "@/components/picture/cluster-search";
import { Button } from "@/components/ui/button";
import { FilterBox } from "@/components/ui/filter-box";
import type { Attention } from "@/protocol/attention";
import type { ClusterState } from "@/protocol/console-state";

const FIRST_ITEMS = 4;

/** The dashboard of a large console: search and labels narrow both the attention list and the lines of the clusters. */
export function ManyClusters({ clusters, ofConsole }: { clusters: ClusterState[]; ofConsole: Attention[] }) {
  const t = useTranslations("dashboard");
  const scope = useRef<HTMLDivElement>(null);
  const [text, setText] = useState("");
  const [chosen, setChosen] = useState<string | null>(null);
  const labels = countLabels(clusters);
  const label = labels.some(([each]) => each === chosen) ? chosen : null;
  const found = searchClusters(clusters, text, label);
  const notUp = (some: ClusterState[]) => some.filter(({ state }) => state !== "up").length;
  const hidden = notUp(clusters) - notUp(found);
  return (
    <div ref={scope} data-filter-scope className="flex flex-col gap-3">
      <div className="flex flex-wrap items-center gap-2">
        <FilterBox
          label={t("search")}
          value={text}
          onChange={setText}
          onLeave={() => scope.current?.querySelector<HTMLElement>("[data-cluster] a")?.focus()}
          found={t("matching", { count: found.length, all: clusters.length })}
          scope={scope}
          className="flex w-96 max-w-full flex-row-reverse items-center gap-2"
        />
        {labels.map(([each, count]) => (
          <Button
            key={each}
            aria-pressed={each === label}
            look={each === label ? "primary" : undefined}
            onClick={() => setChosen(each === label ? null : each)}
          >
            {each} ({count})
          </Button>
        ))}
        {labels.length === 0 ? <span className="text-ink-soft text-xs">{t("labelHint")}</span> : null}
      </div>
      {hidden > 0 ? <p className="font-medium">{t("hiddenNotUp", { count: hidden })}</p> : null}
      <AttentionList clusters={found} ofConsole={ofConsole} first={FIRST_ITEMS} />
      {found.length === 0 ? (
        <p>{t("noMatch")}</p>
      ) : (
        <ul
          aria-label={t("clusters")}
          className="max-h-[70vh] divide-y divide-line overflow-auto rounded-md border border-line bg-surface"
        >
          {found.map((cluster) => (
            <ClusterLine key={cluster.id} cluster={cluster} />
          ))}
        </ul>
      )}
    </div>
  );
}
