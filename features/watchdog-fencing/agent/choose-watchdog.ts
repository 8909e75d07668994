import { readFile, readlink, writeFile } from "node:fs/promises";
import { basename } from "node:path";
import { readWatchdogs } from "@/agent/host/watchdogs";
import { paths } from "@/agent/paths";
import { runCommand } from "@/agent/run-command";
import { ifMissing } from "@/common/if-missing";
import { problemError } from "@/protocol/phrase";
import type { Watchdog } from "@/protocol/watchdog";

/** Ubuntu blacklists all watchdog drivers, which only keeps them from loading by themselves. KVM's is harmless without its device. */
const DRIVERS = ["i6300esb", "softdog"];

/** The best watchdog of this server. Loads a driver if there is none. */
export async function chooseWatchdog(read = readWatchdogs): Promise<Watchdog> {
  // A container shares the kernel of its host, whose modules are not its own to load.
  const isContainer =
    (await runCommand("systemd-detect-virt", ["--container"], { accept: "any" })).exitCode === 0;
  let said = "";
  for (const driver of isContainer ? [] : DRIVERS) {
    if ((await read()).some(({ software }) => !software)) break;
    said = (await runCommand("modprobe", [driver, "nowayout=0"], { accept: "any" })).stderr.trim();
  }
  const [best] = await read();
  if (!best) throw problemError({ code: "watchdog.none", detail: { text: said } });
  return best;
}

/** null: it is a part of the kernel. */
export async function driverOf({ device, identity, software }: Watchdog): Promise<string | null> {
  if (software) return "softdog";
  if (identity === "IPMI") return "ipmi_watchdog";
  return readlink(`/sys/class/watchdog/${basename(device)}/device/driver/module`).then(
    basename,
    ifMissing(null),
  );
}

export const isInUse = async ({ device }: Watchdog): Promise<boolean> =>
  (await readFile(`/sys/class/watchdog/${basename(device)}/state`, "utf8").catch(ifMissing(""))).trim() ===
  "active";

async function readFreeWatchdogs(): Promise<Watchdog[]> {
  const free: Watchdog[] = [];
  for (const each of await readWatchdogs()) if (!each.unstoppable && !(await isInUse(each))) free.push(each);
  return free;
}

/** Device numbers can change with a boot, and a device can be gone. Corosync would not start without SBD. */
export const chooseWatchdogCommand = {
  name: "choose-watchdog",
  about: "tells SBD which watchdog to use; its unit runs it",
  async run(): Promise<string> {
    // Without one, SBD must not start, and so keeps the node out of the cluster.
    const { device } = await chooseWatchdog(readFreeWatchdogs).catch(() => ({ device: "/dev/no-watchdog" }));
    await writeFile(paths.watchdogChoice, `SBD_WATCHDOG_DEV=${device}\n`);
    return device;
  },
};
