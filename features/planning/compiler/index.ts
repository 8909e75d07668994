import type { FeatureCompiler } from "@/compiler/feature-compiler";
import { withCapacity, withPriority } from "@/features/planning/compiler/edit-priorities";
import { pairConflicts, partnerFields, withPartner } from "@/features/planning/compiler/pairs";
import { placementConflicts } from "@/features/planning/compiler/placement-conflicts";
import { priorityFields } from "@/features/planning/compiler/read-priorities";
import { failuresWithRoom, priorityConflicts } from "@/features/planning/compiler/room";

export const planningCompiler = {
  editors: { "set-capacity": withCapacity, "set-priority": withPriority, "set-standby-partner": withPartner },
  conflictFinders: [placementConflicts, priorityConflicts, pairConflicts],
  groupFields: [priorityFields, partnerFields],
  failureLimit: failuresWithRoom,
} as const satisfies FeatureCompiler;
