import { until } from "@/lab/stand/until";

/** A change of the CIB: its new version, and when Pacemaker logged it. */
export interface LoggedChange {
  version: string;
  at: number;
}

/** The first change of the nodes' configuration in lines of Pacemaker's log, whose times are taken for UTC. */
export function firstChange(lines: string, year = new Date().getUTCFullYear()): LoggedChange {
  let change: LoggedChange | null = null;
  for (const line of lines.split("\n")) {
    const [, day, time, version] =
      /^(\w{3} \d\d) (\d\d:\d\d:\d\d\.\d{3}) .*Diff: \+\+\+ (\d+\.\d+\.\d+)/.exec(line) ?? [];
    if (version) change = { version, at: Date.parse(`${day} ${year} ${time} UTC`) };
    if (change && line.includes("/cib/configuration/nodes")) return change;
  }
  throw new Error(`Pacemaker's log has no change of a node's configuration: ${lines.slice(0, 500)}`);
}

/** When the console took the first report of a host's agent that contains the change, by its log at level debug. */
export const firstReportOf = (
  { version }: LoggedChange,
  hostname: string,
  readLog: () => Promise<string>,
): Promise<number> =>
  until(`a report of ${hostname} with the CIB ${version}`, 20, async () => {
    const reports = (await readLog()).split("\n").flatMap((line) => {
      if (!line.includes('"agent reports"')) return [];
      const report = JSON.parse(line) as { time: number; hostname: string; epoch?: string | null };
      return report.hostname === hostname && report.epoch ? [{ at: report.time, epoch: report.epoch }] : [];
    });
    return reports.find(({ epoch }) => compareVersions(epoch, version) >= 0)?.at;
  });

/** Both "admin_epoch.epoch.num_updates". */
const compareVersions = (a: string, b: string): number => a.localeCompare(b, "en", { numeric: true });
