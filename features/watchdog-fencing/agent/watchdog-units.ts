import { rm } from "node:fs/promises";
import { QDEVICE_PRIORITY } from "@/agent/corosync/qdevice";
import { optionsFileOf } from "@/agent/distribution/system-paths";
import { sbdUnit } from "@/agent/fencing/sbd-service";
import { startDelaySettings } from "@/agent/fencing/start-delay";
import { removeUnitSettings, writeUnitSettings } from "@/agent/host/unit-settings";
import { paths } from "@/agent/paths";
import { chooseWatchdogCommand, driverOf } from "@/features/watchdog-fencing/agent/choose-watchdog";
import type { Watchdog } from "@/protocol/watchdog";

const units = ["corosync", "corosync-qdevice", "pacemaker", "sbd"] as const;

/** Sorts after `understudy.conf`, whose restarts it overrides. */
const fileOf = (unit: string) => `/etc/systemd/system/${unit}.service.d/watchdog-understudy.conf`;

/** Makes sure that systemd does not rescue a node that the others will count as reset. Takes effect when systemd reloads. */
export async function keepWatchdogUnits(watchdog: Watchdog, startDelaySeconds: number): Promise<void> {
  // Not in modules-load.d, which skips a module that the distribution has blacklisted.
  const driver = await driverOf(watchdog);
  const load = driver ? `ExecStartPre=-/sbin/modprobe ${driver} nowayout=0\n` : "";
  const settings = {
    corosync: `[Service]
# A restart would stop SBD, which then disarms the watchdog.
Restart=no
# A node must not return before the others count it as fenced.
${startDelaySettings(startDelaySeconds)}
`,
    "corosync-qdevice": `[Service]
# If it gets no processor for two seconds, the last node loses the witness's vote and resets.
Nice=-20
CPUWeight=10000
${QDEVICE_PRIORITY}`,
    pacemaker: `[Unit]
# At shutdown, the last node needs the witness's vote until its services have stopped.
After=corosync-qdevice.service

[Service]
# A restart would make SBD feed the watchdog again.
Restart=no
RestartForceExitStatus=
`,
    sbd: `[Unit]
After=corosync.service

[Service]
# Pacemaker kills SBD's main process to fence its own node. The other processes then reset it at once.
Restart=no
KillMode=process
${load}ExecStartPre=-${paths.node} ${paths.program} ${chooseWatchdogCommand.name}
EnvironmentFile=-${paths.watchdogChoice}
ExecStartPre=-/bin/cp ${await optionsFileOf(sbdUnit)} ${paths.sbdStartedWith}
`,
  };
  for (const unit of units)
    await writeUnitSettings(fileOf(unit), `# Written by Understudy for watchdog fencing.\n${settings[unit]}`);
}

export async function removeWatchdogUnits(): Promise<void> {
  for (const unit of units) await removeUnitSettings(fileOf(unit));
  await rm(paths.sbdStartedWith, { force: true });
}
