import { mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { dirname } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { startHelperProgram } from "@/agent/helper-program";
import { log } from "@/agent/log";
import { ownNodeName } from "@/agent/pacemaker/crm-node";
import { runningRecord, tellFailure } from "@/agent/pacemaker/failure-record";
import { askCrmMon, readParsedCib } from "@/agent/pacemaker/live";
import { runCommand } from "@/agent/run-command";
import { writeAtomically } from "@/agent/write-atomically";
import { Mutex } from "@/common/mutex";
import { recordComparison, watchComparisons } from "@/features/storage/replicated-disks/agent/comparisons";
import { drbdadm } from "@/features/storage/replicated-disks/agent/drbdadm";
import { HANG_SECONDS, HangingDisks } from "@/features/storage/replicated-disks/agent/hanging-disks";
import { isDrbdLoaded } from "@/features/storage/replicated-disks/agent/read-drbd";
import {
  type GuardedServer,
  type Notes,
  type OtherNodesUse,
  SplitBrainGuard,
} from "@/features/storage/replicated-disks/agent/split-brain-guard";
import { DRBD_AGENT } from "@/features/storage/replicated-disks/protocol";

const NOTES = "/var/lib/understudy/split-brains.json";
/** While it exists, a stop of ocf:understudy:unit fails at once. systemd removes its folder when the guard ends. */
const HANGS = "/run/understudy-disk-guard/hangs";
const RETRY_MS = 2000;
const COUNTERS_MS = 10_000;

/** Runs beside the agent, in a service of its own, so that it also protects data while the agent is stopped. */
export const guardCommand = {
  name: "guard-replicated-disks",
  about: "keeps the cluster from using a disk that hangs, or old data after a split brain; a service runs it",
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
  void watchForHangs();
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

/** Pacemaker's instances of a DRBD resource, on all nodes. */
async function copiesOf(drbd: string) {
  const copies = (await askCrmMon()).resources.filter(({ type }) => type === DRBD_AGENT);
  for (const name of new Set(copies.map((copy) => copy.name))) {
    const asked = ["--resource", name, "--get-parameter", "drbd_resource"];
    const { stdout } = await runCommand("crm_resource", asked);
    if (stdout.trim() === drbd) return copies.filter((copy) => copy.name === name);
  }
  return [];
}

async function watchForHangs(): Promise<never> {
  const disks = new HangingDisks();
  for (;;) {
    await pause(COUNTERS_MS, null, { ref: false });
    await failHangingDisks(disks).catch((error) => log.error({ err: error }, "a hang would not be noticed"));
  }
}

async function failHangingDisks(disks: HangingDisks): Promise<void> {
  const { stdout } = await runCommand("drbdsetup", ["events2", "--now", "--statistics"]);
  const hanging = disks.read(stdout, performance.now() / 1000);
  if (hanging.length === 0) await rm(HANGS, { force: true });
  for (const drbd of hanging) {
    const node = await ownNodeName();
    const copy = (await copiesOf(drbd)).find(({ nodes }) => nodes.includes(node));
    const record = copy?.managed && !copy.failed && runningRecord(await readParsedCib(), node, copy.name);
    if (!record) continue;
    log.error({ drbd }, "the disk hangs, so its services fail over");
    await writeFile(HANGS, "");
    await tellFailure(record, `the disk has not answered for ${HANG_SECONDS} s`, Date.now());
  }
}

async function askOtherNodes(drbd: string): Promise<OtherNodesUse> {
  try {
    const copies = await copiesOf(drbd);
    if (copies.length === 0) return "unmanaged";
    const own = await ownNodeName();
    const used = copies.filter(({ role }) => role === "promoted");
    return used.some(({ nodes }) => nodes.some((node) => node !== own)) ? "used" : "not-used";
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
