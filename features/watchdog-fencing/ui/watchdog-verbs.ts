import { clusterReady } from "@/components/verbs/availability";
import type { Verb } from "@/components/verbs/verb";
import { clusterDialog, nodeDialog } from "@/components/verbs/verb-actions";

const common = {
  on: ["cluster", "fence-devices"],
  section: "state",
  menus: { cluster: { before: "switch-fencing" } },
  unavailable: clusterReady,
} satisfies Partial<Verb>;

export const watchdogVerbs: readonly Verb[] = [
  {
    ...common,
    id: "watchdog-on",
    label: "watchdog.verbs.watchdog-on",
    asks: "watchdog-fencing.enable",
    run: clusterDialog("watchdog-on", () =>
      import("@/features/watchdog-fencing/ui/watchdog-on").then((m) => m.WatchdogOn),
    ),
  },
  {
    ...common,
    id: "watchdog-off",
    label: "watchdog.verbs.watchdog-off",
    asks: "watchdog-fencing.disable",
    concerns: ({ cluster }) => cluster?.watchdogFencing === true,
    run: clusterDialog("watchdog-off", () =>
      import("@/features/watchdog-fencing/ui/watchdog-off").then((m) => m.WatchdogOff),
    ),
  },
  {
    id: "watchdog-test",
    label: "watchdog.verbs.watchdog-test",
    asks: "watchdog-fencing.test",
    on: ["node"],
    section: "state",
    unavailable: clusterReady,
    concerns: ({ cluster }) => cluster?.watchdogFencing === true,
    run: nodeDialog("watchdog-test", () =>
      import("@/features/watchdog-fencing/ui/test-watchdog").then((m) => m.TestWatchdog),
    ),
  },
];
