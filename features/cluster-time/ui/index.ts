import type { FeatureUi } from "@/components/feature-ui";
import { ClockLine } from "@/features/cluster-time/ui/clock-line";
import { ClockNotice } from "@/features/cluster-time/ui/clock-notice";
import { timeVerbs } from "@/features/cluster-time/ui/time-verbs";
import { TimeServiceLabel, TimeWords } from "@/features/cluster-time/ui/time-words";

export const timeUi = {
  verbs: timeVerbs,
  clusterLine: ClockLine,
  clusterNotice: { kind: "clock-wrong", Notice: ClockNotice },
  serverFact: { name: "time", Label: TimeServiceLabel, Value: TimeWords },
  wizardQuestions: {
    time: () => import("@/features/cluster-time/ui/time-question").then((m) => m.timeQuestion),
  },
} as const satisfies FeatureUi;
