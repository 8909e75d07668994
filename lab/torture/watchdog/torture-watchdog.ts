import { appendFile, mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { addConsoleMachine, bootIdOf } from "@/lab/stand/console-machine";
import { diskNodes, diskTiming, findOwner } from "@/lab/stand/disk-cluster";
import { joinServers } from "@/lab/stand/join-servers";
import { makeCluster, openStand, type Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";
import { setDiskStage } from "@/lab/torture/disks/disk-stage";
import { isServed, recoverDisk } from "@/lab/torture/disks/recover-disk";
import { noLostWrite } from "@/lab/torture/invariants/no-lost-write";
import { oneOwner } from "@/lab/torture/invariants/one-owner";
import { readLedger } from "@/lab/torture/ledger/ledger-client";
import { monotonicMs } from "@/lab/torture/monotonic";
import type { RunOptions } from "@/lab/torture/run";
import { LedgerWriter } from "@/lab/torture/samplers/ledger-writer";
import { LEDGER_FOLDER } from "@/lab/torture/stage";
import { OwnerSampler } from "@/lab/torture/watchdog/owner-sampler";
import {
  hasVotes,
  planWatchdogRound,
  roundWithoutWatchdog,
  type Scene,
} from "@/lab/torture/watchdog/watchdog-faults";

/** Longer than the cluster waits for a watchdog. */
const HOLD_MS = 27_000;
const WITHIN_S = 180;
/** The nodes notice a hang before the watchdog ends it, so a short hang can end in between. */
const timing = { ...diskTiming, tokenMs: 3000 };

/**
 * `npm run torture -- --watchdog`. Ends at the first round with two owners or a lost write, and returns whether there was one.
 * Throws if the cluster does not take over or recover.
 */
export async function tortureWatchdog({
  seed,
  rounds,
  fencing,
  folder,
  minutes,
  signal,
  say,
}: RunOptions): Promise<boolean> {
  await mkdir(folder, { recursive: true });
  const report = join(folder, "torture-watchdog.txt");
  await writeFile(report, `seed ${seed}\n`);
  const stand = await openStand({
    name: `torture-${process.pid}`,
    servers: 2,
    kernel: "uml",
    memoryMiB: 1024,
    onProgress: say,
  });
  const { lab } = stand;
  const nodes = lab.hosts;
  const watchers: { end(): Promise<void> }[] = [];
  try {
    const witness = await addConsoleMachine(lab);
    const address = await setStage(stand, say);
    const [writer, owners] = [new LedgerWriter(address), new OwnerSampler(nodes, address)];
    watchers.push(writer, owners);
    const recover = async () => {
      await lab.heal();
      if (!(await witness.running())) await witness.start();
      if (!(await recoverDisk({ hosts: nodes }, writer, WITHIN_S)))
        throw new Error("The disk is not protected again. The nodes' logs are beside the report.");
      for (const node of nodes) await until(`${node.name} has all votes`, WITHIN_S, () => hasVotes(node, 3));
    };
    const twoOwners = () => oneOwner({ holdings: owners.holdings, lives: [] });
    await recover();
    // SBD disarms the watchdog when it ends cleanly. The cluster still counts on it.
    if (!fencing) for (const node of nodes) await node.run(["systemctl", "kill", "--kill-who=main", "sbd"]);
    const latest = monotonicMs() + (minutes ?? Number.POSITIVE_INFINITY) * 60_000;
    for (const { number } of rounds) {
      if (monotonicMs() > latest || signal?.aborted) break;
      const round = fencing ? planWatchdogRound(seed, number) : roundWithoutWatchdog;
      const { owner, standby } = await findOwner(stand, LEDGER_FOLDER);
      const [host, other] = round.on === "owner" ? [owner, standby] : [standby, owner];
      const began = monotonicMs();
      const boots = await Promise.all(nodes.map(bootIdOf));
      const findReset = async () => {
        const now = await Promise.all(nodes.map(bootIdOf));
        return nodes.filter((_, index) => now[index] !== boots[index]).map(({ name }) => name);
      };
      const scene: Scene = { lab, host, other, witness };
      await round.make(scene);
      await pause(HOLD_MS);
      if (round.resets !== undefined)
        await until(
          `round ${number}, ${round.name}: ${round.resets} nodes are reset, and any other serves`,
          WITHIN_S,
          async () =>
            twoOwners().length > 0 ||
            ((round.resets === 2 || isServed(writer)) && (await findReset()).length === round.resets),
        );
      if (twoOwners().length === 0) await recover();
      // All rounds so far: a later fault must not undo an earlier write.
      const writes = writer.since(0).filter(({ answered }) => answered !== null);
      const ledger = await until("the ledger is read", 60, () =>
        readLedger(address, 0, Number.MAX_SAFE_INTEGER),
      );
      const [violation] = [...twoOwners(), ...noLostWrite({ writes, ledger })];
      const verdict =
        violation?.what ??
        `reset: ${(await findReset()).join(", ") || "none"}; writes paused ${longestPause(writer, began)} s; one owner; ${writes.length} acknowledged, 0 lost`;
      const line = `round ${number}: ${round.name} (${round.on} ${host.name}): ${verdict}`;
      say(line);
      await appendFile(report, `${line}\n`);
      if (violation) return true;
    }
    return false;
  } finally {
    await Promise.all(watchers.map((each) => each.end()));
    for (const host of nodes)
      await writeFile(
        join(folder, `torture-${host.name}.log`),
        await host.run(["journalctl", "--no-pager", "--lines=5000"]).catch(String),
      );
    await stand.close();
  }
}

async function setStage(stand: Stand, onStep: RunOptions["say"]): Promise<string> {
  const { lab, client } = stand;
  await joinServers(client, lab.hosts);
  const { id: clusterId } = await makeCluster(stand, {
    name: "torture",
    hosts: diskNodes,
    timing,
    isUnfenced: true,
  });
  await client.operate({ type: "watchdog-fencing.enable", clusterId }, { seconds: 480, onStep });
  return setDiskStage(stand, clusterId, true);
}

function longestPause(writer: LedgerWriter, since: number): number {
  const times = writer.since(since).flatMap(({ asked, answered }) => (answered === null ? [] : asked));
  return Math.round(
    times.reduce((most, at, index) => Math.max(most, at - (times[index - 1] ?? since)), 0) / 1000,
  );
}
