import { definitionFileHandlers } from "@/features/definition-file/server/definition-file-handlers";
import { importOperations } from "@/features/definition-file/server/import-operation";
import type { FeatureServer } from "@/server/feature-server";

export const definitionFileServer = {
  handlers: definitionFileHandlers,
  operations: () => importOperations,
} as const satisfies FeatureServer;
