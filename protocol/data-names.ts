import { groupBy } from "@/protocol/group-by";

interface Owner {
  name: string;
  dataSets: readonly { kind: string; resource: string; mounts?: readonly string[] }[];
}

/** Resource → what people call the data that it manages or mounts: its application, unless that has several of the kind. */
export const dataNamesOf = (applications: readonly Owner[]): ReadonlyMap<string, string> =>
  new Map(
    applications.flatMap(({ name, dataSets }) =>
      [...groupBy(dataSets, ({ kind }) => kind).values()].flatMap(([dataSet, second]) => {
        if (!dataSet || second) return [];
        const mounts = dataSet.mounts?.length === 1 ? dataSet.mounts : [];
        return [dataSet.resource, ...mounts].map((resource) => [resource, name] as const);
      }),
    ),
  );
