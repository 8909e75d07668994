import { existsSync } from "node:fs";
import { showUnits } from "@/agent/host/units";
import { problemError } from "@/protocol/phrase";

const firstExisting = (...candidates: [string, ...string[]]) => candidates.find(existsSync) ?? candidates[0];

export const pacemakerDaemon = (name: string): string =>
  firstExisting(`/usr/lib/pacemaker/pacemaker-${name}`, `/usr/libexec/pacemaker/pacemaker-${name}`);

/** The file that lists a system service's processes, with control groups of version 2 or 1. */
export const processListOf = (unit: string): string =>
  firstExisting(
    `/sys/fs/cgroup/system.slice/${unit}/cgroup.procs`,
    `/sys/fs/cgroup/systemd/system.slice/${unit}/cgroup.procs`,
  );

/** Reads a unit's block of {@link showUnits}. The first file is the package's own; drop-ins add theirs after it. */
export const optionsFileIn = (block: string): string | undefined =>
  /^EnvironmentFiles=(\/.*) \(ignore_errors=/m.exec(block)?.[1];

/** The file from which a unit takes its options, such as /etc/default/NAME. @throws ProblemError `unit.no-options-file` */
export async function optionsFileOf(unit: string): Promise<string> {
  const file = optionsFileIn(await showUnits([unit]));
  if (!file) throw problemError({ code: "unit.no-options-file", params: { unit } });
  return file;
}
