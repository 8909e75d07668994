import { type DefinedDatabase, databasesOf } from "@/features/database-replication/compiler/with-database";
import type { Definition } from "@/protocol/definition";
import { problemError } from "@/protocol/phrase";
import type { ClusterParts } from "@/server/operations/engine/commander";

export interface DatabaseTarget {
  clusterId: string;
  resource: string;
}

/** @throws ProblemError `replication.no-database` */
export async function loadDatabase(
  { clusterId, resource }: DatabaseTarget,
  parts: ClusterParts,
): Promise<DefinedDatabase & { definition: Definition }> {
  const { definition } = await parts.definitions.load(clusterId);
  const database = databasesOf(definition).find(({ name }) => name === resource);
  if (!database) throw problemError({ code: "replication.no-database", params: { resource } });
  return { definition, ...database };
}
