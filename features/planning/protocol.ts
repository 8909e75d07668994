import { conflictApi } from "@/features/planning/protocol-conflicts";
import { dependencyMapApi } from "@/features/planning/protocol-map";
import {
  scheduledMoveApi,
  scheduledMoveAttention,
  scheduledMoveRemedies,
} from "@/features/planning/protocol-moves";
import {
  capacityAttributes,
  priorityApi,
  priorityAttention,
  priorityEdits,
  priorityRemedies,
} from "@/features/planning/protocol-priorities";
import {
  standbyApi,
  standbyAttention,
  standbyEdits,
  standbyRemedies,
  standbyTasks,
} from "@/features/planning/protocol-standby";
import type { FeatureProtocol } from "@/protocol/feature-protocol";

export const planningProtocol = {
  api: { ...priorityApi, ...standbyApi, ...conflictApi, ...dependencyMapApi, ...scheduledMoveApi },
  tasks: standbyTasks,
  edits: [...priorityEdits, ...standbyEdits],
  attention: { ...priorityAttention, ...standbyAttention, ...scheduledMoveAttention },
  remedies: [...priorityRemedies, ...standbyRemedies, ...scheduledMoveRemedies],
  nodeUtilization: capacityAttributes,
} as const satisfies FeatureProtocol;
