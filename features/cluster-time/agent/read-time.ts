import { createHash } from "node:crypto";
import { access, readFile } from "node:fs/promises";
import { showUnits } from "@/agent/host/units";
import { readChrony } from "@/features/cluster-time/agent/chrony";
import { readChronyLayout } from "@/features/cluster-time/agent/layouts";
import { type HostTime, timeServices } from "@/features/cluster-time/protocol";

/** The name of chrony's unit on RPM systems. */
const CHRONYD = "chronyd";
export const timeUnits = [...timeServices, CHRONYD].map((name) => `${name}.service`);

/** The running time service in the output of {@link showUnits}. */
export function parseTimeService(output: string): HostTime["service"] {
  const running = output
    .split(/\n\s*\n/)
    .filter((block) => /^ActiveState=(active|reloading)$/m.test(block))
    .map((block) => /^Id=(.*)\.service$/m.exec(block)?.[1])
    .map((name) => (name === CHRONYD ? "chrony" : name));
  return timeServices.find((name) => running.includes(name)) ?? null;
}

/** The state of this server's time service. */
export async function readTime(shown = showUnits(timeUnits)): Promise<HostTime> {
  const service = parseTimeService(await shown);
  const settings = await readSettings();
  if (service !== "chrony")
    return { service, synchronised: await isSynchronised(service), chrony: null, settings };
  const told = await readChrony();
  if (!told) return { service, synchronised: null, chrony: null, settings };
  const { synchronised, ...chrony } = told;
  return { service, synchronised, chrony, settings };
}

/** For services other than chrony. Only systemd-timesyncd can be asked, by a file. */
async function isSynchronised(service: HostTime["service"]): Promise<boolean | null> {
  if (service === null) return false;
  if (service !== "systemd-timesyncd") return null;
  // Touched at each successful synchronisation (systemd-timesyncd.service(8)), gone after a boot.
  return access("/run/systemd/timesync/synchronized").then(
    () => true,
    () => false,
  );
}

/** SHA-256 of our settings; null: chronyd does not use them. */
async function readSettings(): Promise<string | null> {
  const { settingsFile, unitSettingsFile } = await readChronyLayout();
  return Promise.all([readFile(settingsFile), access(unitSettingsFile)]).then(
    ([text]) => createHash("sha256").update(text).digest("hex"),
    () => null,
  );
}
