import { readFile, writeFile } from "node:fs/promises";
import { setTimeout as pause } from "node:timers/promises";
import { z } from "zod";
import { nameOf, readTestableWatchdogs, readWatchdogs, readWatchdogTests } from "@/agent/host/watchdogs";
import { paths } from "@/agent/paths";
import { runCommand } from "@/agent/run-command";
import type { Executor } from "@/agent/tasks/task-context";
import { writeAtomically } from "@/agent/write-atomically";
import { ifMissing } from "@/common/if-missing";
import { SECOND_MS } from "@/common/time-units";
import { chooseWatchdog } from "@/features/watchdog-fencing/agent/choose-watchdog";
import { resultSchema } from "@/features/watchdog-fencing/protocol";
import { WATCHDOG_SECONDS } from "@/features/watchdog-fencing/timeouts";

const LAST_TEST = `${paths.state}/watchdog-test.json`;
/** The other nodes do not wait for a later reset. */
const LATE_MS = (WATCHDOG_SECONDS + 2) * SECOND_MS;

const readBootId = () => readFile("/proc/sys/kernel/random/boot_id", "utf8");

const testSchema = z.object({
  id: z.string(),
  watchdog: z.string(),
  boot: z.string(),
  result: resultSchema.nullable(),
});
type Test = z.infer<typeof testSchema>;

const readTest = (): Promise<Test | null> =>
  readFile(LAST_TEST, "utf8").then((text) => testSchema.parse(JSON.parse(text)), ifMissing(null));

async function record(test: Test): Promise<void> {
  await writeAtomically(LAST_TEST, JSON.stringify(test), 0o644);
  if (test.result !== "passed" && test.result !== "failed") return;
  const tests = { ...(await readWatchdogTests()), [test.watchdog]: test.result };
  await writeAtomically(paths.watchdogTests, JSON.stringify(tests), 0o644);
}

/** Answers only if the watchdog has not reset this server. SBD cannot open a device that a running cluster service holds. */
export const testWatchdog: Executor<"watchdog.test"> = async ({ id, skipsFailed }) => {
  const watchdog = await chooseWatchdog(skipsFailed ? readWatchdogs : readTestableWatchdogs);
  const test = { id, watchdog: nameOf(watchdog), boot: await readBootId() };
  await runCommand("sync", [], { timeoutMs: 60_000 });
  await record({ ...test, result: null });
  const args = ["-w", watchdog.device, "-1", String(WATCHDOG_SECONDS), "test-watchdog"];
  const ended = runCommand("sbd", args, { timeoutMs: 60_000 });
  // SBD fails earlier only if it cannot start the watchdog.
  await Promise.race([ended, pause(LATE_MS)]).catch(async (thrown) => {
    await record({ ...test, result: "interrupted" });
    throw thrown;
  });
  await record({ ...test, result: "failed" });
  await ended.catch(() => {});
  // This character stops a watchdog (the kernel's watchdog-api.rst).
  await writeFile(watchdog.device, "V");
  return {};
};

/** When the agent starts: a test has passed if the server has restarted during it. */
export async function concludeTest(): Promise<void> {
  const test = await readTest();
  if (test?.result === null)
    await record({ ...test, result: test.boot === (await readBootId()) ? "interrupted" : "passed" });
}

export const readTestResult: Executor<"watchdog.read-test"> = async ({ id }) => {
  const test = await readTest();
  return test?.id === id
    ? { watchdog: test.watchdog, result: test.result }
    : { watchdog: "", result: "interrupted" };
};
