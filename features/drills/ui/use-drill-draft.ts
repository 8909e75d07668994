"use client";
import { useEffect, useState } from "react";
import type { Place } from "@/components/place/place";
import type { DrillPlan } from "@/features/drills/protocol";
import { type DrillDraft, draftOf, firstDraft, withMeasuredPorts } from "@/features/drills/ui/drill-draft";
import { useDrills } from "@/features/drills/ui/drill-queries";
import type { ClusterState } from "@/protocol/console-state";

/** A drill to fill in, with the ports that the cluster's last drills measured; or one to repeat as it was. */
export function useDrillDraft(cluster: ClusterState, about: Place | null, plan?: DrillPlan) {
  const [first] = useState<DrillDraft>(() => (plan ? draftOf(plan, cluster) : firstDraft(cluster, about)));
  const [draft, setDraft] = useState(first);
  const { data } = useDrills(cluster.id);
  const isRepeated = plan !== undefined;
  useEffect(() => {
    if (data && !isRepeated) setDraft((now) => withMeasuredPorts(now, first, data));
  }, [data, first, isRepeated]);
  return [draft, setDraft] as const;
}
