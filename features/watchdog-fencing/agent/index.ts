import type { FeatureAgent } from "@/agent/feature-agent";
import { restoreStartDelay } from "@/agent/fencing/start-delay";
import { endTwoNodeMode } from "@/agent/fencing/two-node-mode";
import { logReadFailure } from "@/agent/log-read-failure";
import { poll } from "@/common/poll";
import { chooseWatchdogCommand } from "@/features/watchdog-fencing/agent/choose-watchdog";
import { concludeTest } from "@/features/watchdog-fencing/agent/test-watchdog";
import { watchdogExecutors } from "@/features/watchdog-fencing/agent/watchdog-tasks";
import { removeWatchdogUnits } from "@/features/watchdog-fencing/agent/watchdog-units";

export const watchdogAgent = {
  executors: watchdogExecutors,
  leave: removeWatchdogUnits,
  commands: [chooseWatchdogCommand],
  async recover() {
    await concludeTest().catch(logReadFailure("the test of the watchdog"));
    await restoreStartDelay().catch(logReadFailure("the delay of the start"));
    // An older agent may have left SBD in this mode.
    const repair = async () =>
      (await endTwoNodeMode().catch(logReadFailure("the two-node mode of SBD"))) === true;
    void poll(repair, { withinMs: Number.POSITIVE_INFINITY, everyMs: 15_000, ref: false });
  },
} as const satisfies FeatureAgent;
