import type { FeatureAgent } from "@/agent/feature-agent";
import { inspect } from "@/features/standby-check/agent/inspect";
import { endOffer, offer, offerCommand } from "@/features/standby-check/agent/offer";
import { findPackages } from "@/features/standby-check/agent/packages";
import { prepare, undo } from "@/features/standby-check/agent/prepare";
import { readSystemAccounts } from "@/features/standby-check/agent/read-accounts";

export const standbyAgent = {
  executors: {
    "standby.inspect": inspect,
    "standby.system-accounts": readSystemAccounts,
    "standby.find-packages": findPackages,
    "standby.offer": offer,
    "standby.end-offer": endOffer,
    "standby.prepare": prepare,
    "standby.undo": undo,
  },
  commands: [offerCommand],
} as const satisfies FeatureAgent;
