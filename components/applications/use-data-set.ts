import { useCluster } from "@/components/console/use-console";
import type { Application, DataSet } from "@/protocol/application";

/** A data set with its application. Of a disk with several volumes, the one that needs a choice. */
export function useDataSet(
  clusterId: string,
  kind: string,
  resource: string,
): { application: Application; dataSet: DataSet } | null {
  const found = Object.values(useCluster(clusterId)?.applications ?? {}).flatMap((application) =>
    application.dataSets
      .filter((each) => each.kind === kind && each.resource === resource)
      .map((dataSet) => ({ application, dataSet })),
  );
  return found.find(({ dataSet }) => dataSet.needsChoice) ?? found[0] ?? null;
}
