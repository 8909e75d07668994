"use client";
import { useQuery } from "@tanstack/react-query";
import { useTranslations } from "use-intl";
import { callApi } from "@/components/console/api-client";
import { Queries } from "@/components/console/queries";
import { VerbButton } from "@/components/verbs/verb-button";
import { offersOf } from "@/features/speed-up/model/offers";
import type { ClusterState } from "@/protocol/console-state";

/** Offers faster settings while nothing else about the cluster needs its administrator. */
export const SpeedLine = ({ cluster }: { cluster: ClusterState }) => (
  <Queries>
    <Line cluster={cluster} />
  </Queries>
);

function Line({ cluster: { id, revision, state } }: { cluster: ClusterState }) {
  const t = useTranslations("speedUp");
  const isUp = state === "up";
  const { data } = useQuery({
    queryKey: ["speed-proposals", id, revision],
    queryFn: () => callApi("getSpeedProposals", { params: { id } }),
    enabled: isUp,
    retry: false,
  });
  const count = isUp && data ? offersOf(data).length : 0;
  if (count === 0) return null;
  return (
    <p className="flex flex-wrap items-center gap-2 px-4 pt-1 text-ink-soft text-xs">
      {t("line", { count })}
      <VerbButton id="speed-up" on={{ kind: "cluster", clusterId: id }} />
    </p>
  );
}
