import { disableSbd, enableSbd, readSbd } from "@/agent/fencing/sbd-service";
import type { Executor } from "@/agent/tasks/task-context";
import { chooseWatchdog, isInUse } from "@/features/watchdog-fencing/agent/choose-watchdog";
import { isLoopbackOpen } from "@/features/watchdog-fencing/agent/loopback";
import { readTestResult, testWatchdog } from "@/features/watchdog-fencing/agent/test-watchdog";
import { keepWatchdogUnits, removeWatchdogUnits } from "@/features/watchdog-fencing/agent/watchdog-units";
import { problemError } from "@/protocol/phrase";
import type { Watchdog } from "@/protocol/watchdog";

async function prepareWatchdog(): Promise<Watchdog> {
  const sbd = await readSbd();
  if (sbd && (sbd.disks.length > 0 || ((sbd.enabled || sbd.active) && !sbd.ours)))
    throw problemError({ code: "watchdog.other-sbd" });
  if (!(await isLoopbackOpen())) throw problemError({ code: "watchdog.loopback-blocked" });
  const watchdog = await chooseWatchdog();
  const params = { device: watchdog.device };
  if (watchdog.unstoppable) throw problemError({ code: "watchdog.unstoppable", params });
  if (!sbd?.active && (await isInUse(watchdog))) throw problemError({ code: "watchdog.in-use", params });
  return watchdog;
}

const configure: Executor<"watchdog.configure"> = async ({ watchdogSeconds, startDelaySeconds }) => {
  const watchdog = await prepareWatchdog();
  await keepWatchdogUnits(watchdog, startDelaySeconds);
  // This also reloads systemd.
  await enableSbd({
    SBD_WATCHDOG_DEV: watchdog.device,
    SBD_WATCHDOG_TIMEOUT: watchdogSeconds,
    // A flush would wait for a suspended DRBD.
    SBD_TIMEOUT_ACTION: "noflush,reboot",
    SBD_PACEMAKER: "yes",
    // Corosync's start is delayed instead.
    SBD_DELAY_START: "no",
    SBD_OPTS: "",
  });
  return {};
};

const leave: Executor<"watchdog.leave"> = async () => {
  if ((await readSbd())?.disks.length === 0) await disableSbd();
  await removeWatchdogUnits();
  return {};
};

export const watchdogExecutors = {
  "watchdog.prepare": prepareWatchdog,
  "watchdog.configure": configure,
  "watchdog.leave": leave,
  "watchdog.test": testWatchdog,
  "watchdog.read-test": readTestResult,
} as const;
