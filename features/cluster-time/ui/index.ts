import { ClockLine } from "@/features/cluster-time/ui/clock-line";
import { ClockNotice } from "@/features/cluster-time/ui/clock-notice";
import type { FeatureUi } from "@/components/feature-ui";
import { TimeServiceLabel } from "@/features/cluster-time/ui/time-words";
import { TimeWords } from "@/features/cluster-time/ui/time-words";
import { timeVerbs } from "@/features/cluster-time/ui/time-verbs";

export const timeUi = {
verbs: timeVerbs, clusterLine: ClockLine, clusterNotice: { kind: "clock-wrong", Notice: ClockNotice }, serverFact: { name: "time", Label: TimeServiceLabel, Value: TimeWords }, wizardQuestions: { time: () => import("@/features/cluster-time/ui/time-question").then((m) => m.timeQuestion) }
} as const satisfies FeatureUi;
