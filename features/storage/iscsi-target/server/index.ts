import { targetLifecycle } from "@/features/storage/iscsi-target/server/lifecycle";
import { targetOperations } from "@/features/storage/iscsi-target/server/target-operations";
import type { FeatureServer } from "@/server/feature-server";

export const targetServer = {
  operations: targetOperations,
  lifecycles: { "iscsi-target": targetLifecycle },
} as const satisfies FeatureServer;
