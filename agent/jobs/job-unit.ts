import { paths } from "@/agent/paths";
import { runCommand } from "@/agent/run-command";

export const unitOf = (id: string) => `understudy-job-${id}.service`;

export async function startUnit(id: string, type: string): Promise<void> {
  await runCommand(
    "systemd-run",
    [
      "--quiet",
      "--no-block",
      "--collect",
      `--unit=${unitOf(id)}`,
      `--description=Understudy job ${type}`,
      // At a shutdown, the job lets go of its disk before Pacemaker stops that disk.
      "--property=After=pacemaker.service network.target",
      // The job ends before its commands, so that it does not record their end as its failure.
      "--property=KillMode=mixed",
      // Below the 30 minutes after which systemd forces a reboot.
      "--property=TimeoutStopSec=25min",
      "--",
      paths.node,
      paths.program,
      "job",
      id,
    ],
    { timeoutMs: 30_000 },
  );
}

/** Also while it waits for its start. systemd forgets the unit when its last process has ended. */
export async function hasUnit(id: string): Promise<boolean> {
  const args = ["show", "--property=LoadState", "--value", unitOf(id)];
  return (await runCommand("systemctl", args, { timeoutMs: 30_000 })).stdout.trim() === "loaded";
}
