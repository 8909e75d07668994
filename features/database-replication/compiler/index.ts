import type { FeatureCompiler } from "@/compiler/feature-compiler";
import { databaseClaims } from "@/features/database-replication/compiler/database-claims";

export const databaseCompiler = {
  claims: { database: databaseClaims },
} as const satisfies FeatureCompiler;
