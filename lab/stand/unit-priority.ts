import type { LabHost } from "@/lab/lab";

/** The scheduling class and real-time priority of a unit's main process, such as `RR 99`. */
export async function priorityOf(host: LabHost, unit: string): Promise<string> {
  const pid = await host.run(["systemctl", "show", "--value", "--property=MainPID", unit]);
  const columns = await host.run(["ps", "-o", "class=,rtprio=", "-p", pid.trim()]);
  return columns.trim().replace(/\s+/, " ");
}
