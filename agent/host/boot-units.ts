import { runCommand } from "@/agent/run-command";
import { MINUTE_MS } from "@/common/time-units";

/**
 * Enables or disables units, and reloads systemd once. A reload takes seconds on a busy server, and Debian's update-rc.d
 * would add two for each unit that has an init script. With SYSTEMD_OFFLINE, systemctl changes only the links.
 */
export async function switchAtBoot(
  verb: "enable" | "disable",
  units: readonly string[],
  timeoutMs = 3 * MINUTE_MS,
): Promise<void> {
  if (units.length === 0) return;
  await runCommand("systemctl", [verb, "--", ...units], { timeoutMs, environment: { SYSTEMD_OFFLINE: "1" } });
  await runCommand("systemctl", ["daemon-reload"], { timeoutMs });
}
