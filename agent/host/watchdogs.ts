import { constants } from "node:fs";
import { access, readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { z } from "zod";
import { paths } from "@/agent/paths";
import { ifMissing } from "@/common/if-missing";
import type { Watchdog } from "@/protocol/watchdog";

/** By `nameOf`. */
const testsSchema = z.record(z.string(), z.enum(["passed", "failed"]));
type WatchdogTests = z.infer<typeof testsSchema>;

/** Device numbers depend on the order in which drivers load. */
export const nameOf = ({ identity, device }: Watchdog): string => identity || device;

export async function readWatchdogTests(root = "/"): Promise<WatchdogTests> {
  return testsSchema.parse(
    JSON.parse(await readFile(join(root, paths.watchdogTests), "utf8").catch(ifMissing("{}"))),
  );
}

/** The watchdogs that can be trusted to reset this server, those in hardware first. */
export async function readWatchdogs(root = "/"): Promise<Watchdog[]> {
  const tests = await readWatchdogTests(root);
  return (await readTestableWatchdogs(root)).filter((each) => tests[nameOf(each)] !== "failed");
}

/** With those that have failed a test. A container sees its host's, but lacks their devices. None is opened: that would start it. */
export async function readTestableWatchdogs(root = "/"): Promise<Watchdog[]> {
  const names = await readdir(join(root, "sys/class/watchdog")).catch((): string[] => []);
  const all = await Promise.all([
    names.includes("watchdog0") ? null : readIpmiWatchdog(root),
    ...names.sort().map((name) => readWatchdog(root, name)),
  ]);
  const usable: Watchdog[] = [];
  for (const each of all)
    if (each && (await isThere(join(root, each.device))) && !(await isEmulatedTco(root, each)))
      usable.push(each);
  return usable.sort((a, b) => Number(a.software) - Number(b.software));
}

/** QEMU's q35 has this timer. Up to machine type 7.2 it never resets, and later after twice its timeout (hw/acpi/ich9_tco.c). */
const isEmulatedTco = async (root: string, { identity }: Watchdog): Promise<boolean> =>
  identity === "iTCO_wdt" && /^flags\s*:.*\bhypervisor\b/m.test(await tell(root, "proc/cpuinfo"));

/** Its driver bypasses the kernel's watchdog class, and takes the device that watchdog0 would have (ipmi_watchdog.c). */
async function readIpmiWatchdog(root: string): Promise<Watchdog | null> {
  const parameters = join(root, "sys/module/ipmi_watchdog/parameters");
  if (["", "none"].includes(await tell(parameters, "action"))) return null;
  const unstoppable = (await tell(parameters, "nowayout")) === "Y";
  return { device: "/dev/watchdog", identity: "IPMI", software: false, unstoppable };
}

const tell = async (folder: string, file: string): Promise<string> =>
  (await readFile(join(folder, file), "utf8").catch(() => "")).trim();

/** softdog by its own name for itself; where the kernel does not show that, by being loaded and having no hardware. */
async function readWatchdog(root: string, name: string): Promise<Watchdog> {
  const shown = join(root, "sys/class/watchdog", name);
  const identity = await tell(shown, "identity");
  const unstoppable = (await tell(shown, "nowayout")) === "1";
  const device = `/dev/${name}`;
  if (identity !== "")
    return { device, identity, software: /^software watchdog$/i.test(identity), unstoppable };
  const [hardware, softdog] = await Promise.all([
    isThere(join(shown, "device")),
    isThere(join(root, "sys/module/softdog")),
  ]);
  return softdog && !hardware
    ? { device, identity: "softdog", software: true, unstoppable }
    : { device, identity: "", software: false, unstoppable };
}

const isThere = (path: string): Promise<boolean> =>
  access(path, constants.F_OK).then(
    () => true,
    () => false,
  );
