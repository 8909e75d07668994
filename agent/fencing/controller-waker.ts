import { readFile, readlink } from "node:fs/promises";
import { constants } from "node:os";
import { basename } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { processListOf } from "@/agent/distribution/system-paths";
import { isOptionOn } from "@/agent/fencing/fencing-options";
import type { XmlElement } from "@/agent/pacemaker/xml";

/** A signal also ends the sleeps of retry loops, which would give up early without these limits. */
const WATCH_MS = 2000;
const MAX_SIGNALS = 10;
const LOOK_EVERY_MS = 20;

/**
 * After a node is lost, Pacemaker's controller sleeps one second before it decides if an update of the CIB is pending. Any
 * handled signal ends the sleep, and its handler for SIGPIPE does nothing. The controller then checks for pending updates
 * again, so no check is skipped. See docs/upstream/pacemaker-cib-retry.md.
 */
export class ControllerWaker {
  #isEnabled = false;
  #isWatching = false;

  constructor(private readonly findProcess: () => Promise<number | null> = findController) {}

  follow(cib: XmlElement): void {
    this.#isEnabled = isOptionOn(cib, "understudy-wake-controller");
  }

  /** Watches the controller for a short time after the loss. Returns the number of signals sent. */
  async nodeLost(lostAt: number): Promise<number> {
    if (!this.#isEnabled || this.#isWatching) return 0;
    this.#isWatching = true;
    const deadline = performance.now() + WATCH_MS - Math.abs(Date.now() - lostAt);
    try {
      const pid = await this.findProcess();
      let signals = 0;
      while (pid !== null && signals < MAX_SIGNALS && performance.now() < deadline) {
        if ((await readOfProcess(pid, "wchan")).includes("nanosleep") && (await handlesSigpipe(pid))) {
          process.kill(pid, "SIGPIPE");
          signals += 1;
        }
        await pause(LOOK_EVERY_MS);
      }
      return signals;
    } finally {
      this.#isWatching = false;
    }
  }
}

/** Empty if the process has ended. */
const readOfProcess = (pid: number, file: string): Promise<string> =>
  readFile(`/proc/${pid}/${file}`, "utf8").catch(() => "");

/** Without a handler the signal would kill the process. */
async function handlesSigpipe(pid: number): Promise<boolean> {
  const mask = /^SigCgt:\s*\w*(\w{4})$/m.exec(await readOfProcess(pid, "status"))?.[1] ?? "0";
  return (Number.parseInt(mask, 16) & (1 << (constants.signals.SIGPIPE - 1))) !== 0;
}

/** Searches Pacemaker's unit only: any user can give a process the controller's name. */
async function findController(): Promise<number | null> {
  for (const pid of (await readFile(processListOf("pacemaker.service"), "utf8")).match(/\d+/g) ?? []) {
    const program = await readlink(`/proc/${pid}/exe`).catch(() => "");
    if (basename(program) === "pacemaker-controld") return Number(pid);
  }
  return null;
}
