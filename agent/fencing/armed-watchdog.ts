import { existsSync } from "node:fs";
import { readdir, readFile, readlink } from "node:fs/promises";
import { basename } from "node:path";
import { valueInSettings } from "@/agent/fencing/sbd-settings";
import { nameOf, readWatchdogs, readWatchdogTests } from "@/agent/host/watchdogs";
import { paths } from "@/agent/paths";
import { ifMissing } from "@/common/if-missing";
import type { SbdState } from "@/protocol/watchdog";

const read = async (file: string) => (await readFile(file, "utf8").catch(ifMissing(""))).trim();

/** The watchdog that SBD holds open. Its timeout is from the kernel or, if that does not show it, from SBD's options at its start. */
export async function readArmedWatchdog(): Promise<Pick<SbdState, "watchdogSeconds" | "isWatchdogTested">> {
  const pid = Number(await read("/run/sbd.pid"));
  if (!pid) return {};
  const folder = `/proc/${pid}/fd`;
  const descriptors = await readdir(folder).catch(ifMissing([]));
  const files = await Promise.all(
    descriptors.map((each) => readlink(`${folder}/${each}`).catch(ifMissing(""))),
  );
  const held = files.find((file) => /^\/dev\/watchdog\d*$/.test(file));
  const alias = held === "/dev/watchdog" && existsSync("/dev/watchdog0") ? "/dev/watchdog0" : held;
  const watchdog = (await readWatchdogs()).find(({ device }) => device === alias);
  const shown = `/sys/class/watchdog/${basename(alias ?? "")}`;
  // Old drivers are not listed by the kernel, and so cannot be known to fail.
  if (!alias || (!watchdog && existsSync(shown))) return { watchdogSeconds: null };
  const seconds = Number.parseInt(
    (await read(`${shown}/timeout`)) ||
      valueInSettings(await read(paths.sbdStartedWith), "SBD_WATCHDOG_TIMEOUT"),
    10,
  );
  const isWatchdogTested = !!watchdog && (await readWatchdogTests())[nameOf(watchdog)] === "passed";
  return { ...(seconds > 0 && { watchdogSeconds: seconds }), isWatchdogTested };
}
