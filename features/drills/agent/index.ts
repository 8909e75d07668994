import type { FeatureAgent } from "@/agent/feature-agent";
import type { ReadTime } from "@/features/drills/agent/clock-ahead";
import { faultTasks } from "@/features/drills/agent/fault-tasks";
import { ledgerExecutors } from "@/features/drills/agent/ledger-tasks";
import { undoFaultCommand, undoLeftFault } from "@/features/drills/agent/undo-left-fault";

export const drillAgent = (readTime: ReadTime) =>
  ({
    executors: { ...faultTasks(readTime), ...ledgerExecutors },
    recover: undoLeftFault,
    commands: [undoFaultCommand],
  }) as const satisfies FeatureAgent;
