import { withPlannedFarm } from "@/features/load-balancing/compiler/planned-farm";
import { farmHandlers } from "@/features/load-balancing/server/farm-handlers";
import { farmOperations } from "@/features/load-balancing/server/farm-operations";
import { farmsPart, farmTroubles } from "@/features/load-balancing/server/farm-state";
import { farmLifecycle } from "@/features/load-balancing/server/lifecycle";
import { publishFarms } from "@/features/load-balancing/server/publish-farms";
import type { FeatureServer } from "@/server/feature-server";

export const farmServer = {
  handlers: farmHandlers,
  operations: farmOperations,
  states: { farms: farmsPart },
  troubles: [farmTroubles],
  lifecycles: { farm: farmLifecycle },
  publishReport: publishFarms,
  provides: { withPlannedFarm },
} as const satisfies FeatureServer;
