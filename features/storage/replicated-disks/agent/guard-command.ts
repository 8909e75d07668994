import { mkdir, readFile } from "node:fs/promises";
import { dirname } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { startHelperProgram } from "@/agent/helper-program";
import { log } from "@/agent/log";
import { ownNodeName } from "@/agent/pacemaker/crm-node";
import { askCrmMon } from "@/agent/pacemaker/live";
import { runCommand } from "@/agent/run-command";
import { writeAtomically } from "@/agent/write-atomically";
import { Mutex } from "@/common/mutex";
import { recordComparison, watchComparisons } from "@/features/storage/replicated-disks/agent/comparisons";
import { drbdadm } from "@/features/storage/replicated-disks/agent/drbdadm";
import { isDrbdLoaded } from "@/features/storage/replicated-disks/agent/read-drbd";
import {
  type GuardedServer,
  type Notes,
  type OtherNodesUse,
  SplitBrainGuard,
} from "@/features/storage/replicated-disks/agent/split-brain-guard";
import { DRBD_AGENT } from "@/features/storage/replicated-disks/protocol";

const NOTES = "/var/lib/understudy/split-brains.json";
const RETRY_MS = 2000;

/** Runs beside the agent, in a service of its own, so that it also protects data while the agent is stopped. */
export const guardCommand = {
  name: "guard-replicated-disks",
  about: "keeps the cluster from using old data after both copies of a disk were changed; a service runs it",
  run: guardDisks,
};

/** Returns when DRBD stops reporting. systemd then starts it again. */
async function guardDisks(): Promise<string> {
  while (!(await isDrbdLoaded())) await pause(RETRY_MS);
  const guard = new SplitBrainGuard(server, await readNotes());
  const comparisons = watchComparisons(recordComparison);
  // One line after the other, and no retry between them.
  const queue = new Mutex();
  const next = (work: () => Promise<void>) => {
    queue.run(work).catch((error) => log.error({ err: error }, "a replicated disk is not guarded"));
  };
  const timer = setInterval(() => next(() => guard.retry()), RETRY_MS);
  await new Promise<void>((ended) => {
    startHelperProgram(["drbdsetup", "events2"], {
      line: (text) => {
        next(() => guard.read(text));
        comparisons(text).catch((error) => log.error({ err: error }, "a comparison was not recorded"));
      },
      ended,
    });
  });
  clearInterval(timer);
  await queue.idle();
  return "DRBD does not report any more.";
}

const server: GuardedServer = {
  askOtherNodes,
  async outdate(resource) {
    const { exitCode, stderr } = await drbdadm(["outdate", resource], { accept: "any" });
    const isDone = exitCode === 0;
    if (isDone) log.warn({ resource }, "both copies were changed: this one is old and is not used");
    else log.debug({ resource, stderr }, "the copy could not be marked as outdated yet");
    return isDone;
  },
  async save(notes) {
    await mkdir(dirname(NOTES), { recursive: true });
    await writeAtomically(NOTES, JSON.stringify(notes), 0o600);
  },
};

async function askOtherNodes(drbd: string): Promise<OtherNodesUse> {
  try {
    const { resources } = await askCrmMon();
    const copies = resources.filter(({ type }) => type === DRBD_AGENT);
    for (const name of new Set(copies.map((copy) => copy.name))) {
      const asked = ["--resource", name, "--get-parameter", "drbd_resource"];
      const { stdout } = await runCommand("crm_resource", asked);
      if (stdout.trim() !== drbd) continue;
      const own = await ownNodeName();
      const used = copies.filter((copy) => copy.name === name && copy.role === "promoted");
      return used.some(({ nodes }) => nodes.some((node) => node !== own)) ? "used" : "not-used";
    }
    return "unmanaged";
  } catch (error) {
    log.debug({ err: error }, "Pacemaker does not answer");
    return "unknown";
  }
}

async function readNotes(): Promise<Notes> {
  try {
    return JSON.parse(await readFile(NOTES, "utf8")) as Notes;
  } catch {
    return {};
  }
}
