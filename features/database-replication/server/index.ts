import { databaseHandlers } from "@/features/database-replication/server/check-database";
import { databaseOperations } from "@/features/database-replication/server/database-operations";
import { databasesPart } from "@/features/database-replication/server/database-state";
import {
  databaseHazard,
  databaseLogLarge,
  databaseNotProtected,
} from "@/features/database-replication/server/database-troubles";
import { databaseLifecycle } from "@/features/database-replication/server/lifecycle";
import type { FeatureServer } from "@/server/feature-server";

export const databaseServer = {
  handlers: databaseHandlers,
  operations: () => databaseOperations,
  states: { databases: databasesPart },
  troubles: [databaseNotProtected, databaseHazard, databaseLogLarge],
  lifecycles: { database: databaseLifecycle },
} as const satisfies FeatureServer;
