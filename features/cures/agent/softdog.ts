import { keepUnitSettings } from "@/agent/host/unit-settings";
import { readWatchdogs } from "@/agent/host/watchdogs";
import { runCommand } from "@/agent/run-command";
import { waitUntil } from "@/agent/tasks/task-context";
import { nothingToDo, type Plan } from "@/features/cures/agent/plan";
import { phrase, problemError } from "@/protocol/phrase";

const MODULE = ["softdog", "nowayout=0"];
/** Not modules-load.d, which skips a module that the distribution has blacklisted. */
const SETTINGS = "/etc/systemd/system/sbd.service.d/softdog-understudy.conf";

const hasWatchdog = async () => (await readWatchdogs()).length > 0;
const none = () => problemError({ code: "watchdog.none" });

export async function planSoftdog(): Promise<Plan> {
  if (await hasWatchdog()) return nothingToDo;
  // A container would load it into its host's kernel.
  if ((await runCommand("systemd-detect-virt", ["--container"], { accept: [0, 1] })).exitCode === 0)
    throw none();
  return {
    effects: [phrase("cures.loads-softdog")],
    harms: [phrase("disk-witness.softdog.why")],
    async apply(context) {
      await runCommand("modprobe", MODULE);
      await waitUntil(context, 10, hasWatchdog, none);
      await keepUnitSettings(SETTINGS, `[Service]\nExecStartPre=-/sbin/modprobe ${MODULE.join(" ")}\n`);
    },
  };
}
