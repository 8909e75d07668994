import { paths } from "@/agent/paths";
import { runCommand } from "@/agent/run-command";

const UNIT = "understudy-fault-undo";

/**
 * Lets systemd undo the fault after this time, even if agent and console are gone, and retry until it succeeds. The timer
 * is monotonic (OnActiveSec), so setting the clock does not move it.
 */
export async function armUndo(seconds: number): Promise<void> {
  await disarmUndo();
  await runCommand("systemd-run", [
    "--quiet",
    "--collect",
    `--unit=${UNIT}`,
    "--description=Undoes what a drill of Understudy made fail",
    `--on-active=${seconds}`,
    "--timer-property=AccuracySec=100ms",
    "--service-type=oneshot",
    "--property=Restart=on-failure",
    "--property=RestartSec=1",
    "--property=StartLimitIntervalSec=0",
    "--",
    paths.node,
    paths.program,
    "undo-fault",
  ]);
}

/** Works even if no timer is armed. */
export async function disarmUndo(): Promise<void> {
  await runCommand("systemctl", ["stop", `${UNIT}.timer`], { accept: "any" });
}
