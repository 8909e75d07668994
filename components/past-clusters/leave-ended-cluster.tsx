"use client";
import { useRouter } from "next/navigation";
import { useEffect, useRef } from "react";
import { useConsole } from "@/components/console/use-console";
import { usePlace } from "@/components/place/use-place";

/** Opens the dashboard when the cluster on the screen was destroyed or released. Renders nothing. */
export function LeaveEndedCluster() {
  const router = useRouter();
  const place = usePlace();
  const clusterId = place && "clusterId" in place ? place.clusterId : null;
  const isThere = useConsole((state) => clusterId !== null && clusterId in state.clusters) ?? false;
  const seen = useRef<string | null>(null);
  useEffect(() => {
    if (isThere) seen.current = clusterId;
    else if (clusterId !== null && seen.current === clusterId) {
      seen.current = null;
      router.replace("/");
    }
  }, [clusterId, isThere, router]);
  return null;
}
