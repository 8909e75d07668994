import { cloudSettings } from "@/features/cloud/server/check-cloud";
import { cloudHandlers } from "@/features/cloud/server/cloud-handlers";
import { cloudPart, unroutedAddresses, witnessProposal } from "@/features/cloud/server/cloud-state";
import { startCloudWatch } from "@/features/cloud/server/cloud-watch";
import { erasedCopies } from "@/features/cloud/server/hazards";
import type { FeatureServer } from "@/server/feature-server";

export const cloudServer = {
  handlers: cloudHandlers,
  start: startCloudWatch,
  states: { cloud: cloudPart },
  troubles: [unroutedAddresses, witnessProposal, erasedCopies],
  nodeSettings: cloudSettings,
} as const satisfies FeatureServer;
