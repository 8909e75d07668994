"use client";
import { useTranslations } from "use-intl";
import { CopyList } from "@/components/applications/copy-list";
import { useCluster } from "@/components/console/use-console";
import { FactList } from "@/components/ui/fact-list";
import { hasOwnCopyOn } from "@/protocol/application";

/** The data that a node has a copy of, for dialogs that take the node away. Nothing if it has none. */
export function NodeData({
  clusterId,
  node,
  about,
}: {
  clusterId: string;
  node: string;
  about: "evict" | "confirmOff";
}) {
  const t = useTranslations("applicationData.node");
  const facts = Object.values(useCluster(clusterId)?.applications ?? {}).flatMap(({ name, dataSets }) =>
    dataSets
      .filter((dataSet) => hasOwnCopyOn(dataSet, node))
      .map((dataSet) => [name, <CopyList key={dataSet.resource} dataSet={dataSet} />] as const),
  );
  if (facts.length === 0) return null;
  return (
    <section className="flex flex-col gap-2 rounded border border-line bg-raised p-2">
      <p>{t(about, { node })}</p>
      <FactList facts={facts} />
    </section>
  );
}
