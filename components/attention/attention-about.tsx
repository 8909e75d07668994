"use client";
import { AttentionLine } from "@/components/attention/attention-line";
import { useCluster } from "@/components/console/use-console";
import type { Place } from "@/components/place/place";

/** An object's open attention items with their buttons, above its facts. */
export function AttentionAbout({ place }: { place: Extract<Place, { clusterId: string; name: string }> }) {
  const cluster = useCluster(place.clusterId);
  const items = (cluster?.attention ?? []).filter(
    ({ about, acknowledged }) =>
      about.kind === place.kind && about.name === place.name && acknowledged === null,
  );
  if (!cluster || items.length === 0) return null;
  return (
    <ul className="mb-3 flex flex-col divide-y divide-line rounded-md border border-line">
      {items.map((item) => (
        <AttentionLine key={item.id} cluster={cluster} item={item} named={false} />
      ))}
    </ul>
  );
}
