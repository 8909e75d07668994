import { readFile, rm } from "node:fs/promises";
import { keepUnitSettings, removeUnitSettings } from "@/agent/host/unit-settings";
import { runCommand } from "@/agent/run-command";
import { writeAtomically } from "@/agent/write-atomically";
import { type ChronyLayout, readChronyLayout } from "@/features/cluster-time/agent/layouts";
import { problemError } from "@/protocol/phrase";
import { type Problem, toProblem } from "@/protocol/problem";

/**
 * chronyd runs with our file instead of the server's chrony.conf, which is not changed. If both were read, the vendor's pool
 * would be used as well, and its `makestep`, which only applies at the start, would override ours.
 */
async function unitSettingsOf({ unit, program, settingsFile, options }: ChronyLayout): Promise<string> {
  const { stdout } = await runCommand("systemctl", ["show", "--property=Type", "--value", unit]);
  const foreground = stdout.trim() === "forking" ? "" : " -n";
  return `# Written by Understudy: the cluster's time. Without this file chronyd runs with the server's own chrony.conf.
[Service]
ExecStart=
ExecStart=${program}${foreground} -f ${settingsFile} ${options}
`;
}

/** Makes chronyd run with these settings, also after a boot. Restarts it only if something has changed. */
export async function keepTimeBy(settings: string, timeoutMs: number): Promise<void> {
  const layout = await readChronyLayout();
  const { unit, settingsFile, unitSettingsFile } = layout;
  const [unitSettings, was, wasUnit, active] = await Promise.all([
    unitSettingsOf(layout),
    readFile(settingsFile, "utf8").catch(() => null),
    readFile(unitSettingsFile, "utf8").catch(() => null),
    isActive(unit),
  ]);
  if (was === settings && wasUnit === unitSettings && active) return;
  await requireUnderstood(settings, settingsFile);
  await writeAtomically(settingsFile, settings, 0o644);
  await keepUnitSettings(unitSettingsFile, unitSettings);
  await runCommand("systemctl", ["reset-failed", unit], { accept: "any" });
  await runCommand("systemctl", ["enable", unit], { timeoutMs });
  await runCommand("systemctl", ["restart", unit], { timeoutMs });
}

/** Makes chronyd use the server's own chrony.conf again. Does nothing if it already does. */
export async function keepOwnTime(timeoutMs: number): Promise<void> {
  const { unit, settingsFile, unitSettingsFile } = await readChronyLayout();
  await rm(settingsFile, { force: true });
  if (await removeUnitSettings(unitSettingsFile))
    await runCommand("systemctl", ["try-restart", unit], { timeoutMs });
}

const isActive = async (unit: string) =>
  (await runCommand("systemctl", ["is-active", unit], { accept: "any" })).stdout.trim() === "active";

/** Lets chronyd check the settings before they replace others. @throws ProblemError `time.settings-refused` with its message */
async function requireUnderstood(settings: string, settingsFile: string): Promise<void> {
  const tried = `${settingsFile}.tried`;
  await writeAtomically(tried, settings, 0o644);
  try {
    await runCommand("chronyd", ["-p", "-f", tried]);
  } catch (thrown) {
    throw refused(toProblem(thrown));
  } finally {
    await rm(tried, { force: true });
  }
}

const refused = ({ message, detail: { command, text } }: Problem) =>
  problemError({ code: "time.settings-refused", params: { said: message }, detail: { command, text } });
