import { groupsOf } from "@/compiler/editing/cluster-objects";
import { DATABASE_AGENT } from "@/features/database-replication/protocol";
import type { Definition } from "@/protocol/definition";
import { problemError } from "@/protocol/phrase";

/** A new node has no copy, so the database would fail to start there. Evicting stays possible, for a node that is gone. */
export function requireNoDatabase(definition: Definition): void {
  const database = groupsOf(definition)
    .flatMap(({ resources }) => resources)
    .find(({ type }) => type === DATABASE_AGENT)?.name;
  if (database) throw problemError({ code: "replication.fixed-nodes", params: { database } });
}
