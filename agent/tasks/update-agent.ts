import { chmod, copyFile, mkdir, readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { readIdentity } from "@/agent/join/identity";
import { paths } from "@/agent/paths";
import { runCommand } from "@/agent/run-command";
import type { Executor } from "@/agent/tasks/task-context";
import { fetchPackage } from "@/agent/update/fetch-package";
import { readPackageFormat } from "@/agent/update/package-format";
import { prepareRollback } from "@/agent/update/prepare-rollback";
import { readOutcome } from "@/agent/update/read-outcome";
import { writeAtomically } from "@/agent/write-atomically";
import { ifMissing } from "@/common/if-missing";
import { problemError } from "@/protocol/phrase";

const UNIT = "understudy-agent-update.service";
const inFolder = (name: string) => join(paths.update, name);

/**
 * Stores the new package and the installed one, for a rollback, before anything changes. The file `going` is written last
 * and marks them as complete. A systemd unit does the rest, because the update ends this agent.
 */
export const updateAgent: Executor<"agent.update"> = async ({ id, digest, ...wanted }, context) => {
  const identity = await readIdentity();
  if (!identity) throw new Error("this agent has no console");
  const going = await readFile(inFolder("going"), "utf8").catch(ifMissing(null));
  if (going !== null) {
    throw problemError({ code: "agent.updating" });
  }
  await mkdir(paths.update, { recursive: true, mode: 0o700 });
  await chmod(paths.update, 0o700);
  context.step("task.agent.update.fetch");
  const format = readPackageFormat();
  const content = await fetchPackage(identity, format, wanted, context.signal);
  context.step("task.agent.update.keep");
  await rm(inFolder("back"), { force: true });
  await prepareRollback(paths.update, format);
  await writeAtomically(inFolder(`new.${format}`), content, 0o600);
  await copyFile(paths.updateProgram, inFolder("update-agent"));
  await runCommand("sync", ["--file-system", paths.update], { timeoutMs: 30_000 });
  await writeAtomically(inFolder("going"), `${id} ${digest} ${format}\n`, 0o600);
  try {
    await runCommand("systemctl", ["start", "--no-block", UNIT]);
  } catch (thrown) {
    await rm(inFolder("going"), { force: true });
    throw thrown;
  }
  return {};
};

/** After its result, the unit still splits the package. The next operation would find the package manager locked. */
export const readUpdateOutcome: Executor<"agent.update-outcome"> = async ({ id }) => {
  const result = await readOutcome(paths.update, id);
  if (result.outcome === "none" || result.outcome === "going") return result;
  const { stdout } = await runCommand("systemctl", ["show", "--property=ActiveState", "--value", UNIT]);
  return ["inactive", "failed"].includes(stdout.trim()) ? result : { outcome: "going", text: "" };
};
