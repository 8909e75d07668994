import { setTimeout as pause } from "node:timers/promises";
import { addConsoleMachine, bootIdOf } from "@/lab/stand/console-machine";
import { diskNodes, diskTiming, findOwner } from "@/lab/stand/disk-cluster";
import { joinServers } from "@/lab/stand/join-servers";
import { makeCluster, type Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";
import { setDiskStage } from "@/lab/torture/disks/disk-stage";
import type { DiskTorture } from "@/lab/torture/disks/play-disk-rounds";
import { isServed, recoverDisk } from "@/lab/torture/disks/recover-disk";
import { oneOwner } from "@/lab/torture/invariants/one-owner";
import { monotonicMs } from "@/lab/torture/monotonic";
import type { RunOptions } from "@/lab/torture/run";
import { LedgerWriter } from "@/lab/torture/samplers/ledger-writer";
import { LEDGER_FOLDER } from "@/lab/torture/stage";
import { OwnerSampler } from "@/lab/torture/watchdog/owner-sampler";
import { hasVotes, planWatchdogRound, roundWithoutWatchdog } from "@/lab/torture/watchdog/watchdog-faults";

/** Longer than the cluster waits for a watchdog. */
const HOLD_MS = 27_000;
const WITHIN_S = 180;
/** The nodes notice a hang before the watchdog ends it, so a short hang can end in between. */
const timing = { ...diskTiming, tokenMs: 3000 };

/** `npm run torture -- --watchdog`. A round throws if the cluster does not take over or recover. */
export const watchdogTorture: DiskTorture = {
  name: "watchdog",
  memoryMiB: 1024,
  async setUp(stand, { seed, fencing, say }, endLater) {
    const { lab } = stand;
    const nodes = lab.hosts;
    const witness = await addConsoleMachine(lab);
    const address = await setStage(stand, say);
    const writer = endLater(new LedgerWriter(address));
    const owners = endLater(new OwnerSampler(nodes, address));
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

    async function play(number: number) {
      const round = fencing ? planWatchdogRound(seed, number) : roundWithoutWatchdog;
      const { owner, standby } = await findOwner(stand, LEDGER_FOLDER);
      const [host, other] = round.on === "owner" ? [owner, standby] : [standby, owner];
      const began = monotonicMs();
      const boots = await Promise.all(nodes.map(bootIdOf));
      const findReset = async () => {
        const now = await Promise.all(nodes.map(bootIdOf));
        return nodes.filter((_, index) => now[index] !== boots[index]).map(({ name }) => name);
      };
      await round.make({ lab, host, other, witness });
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
      const title = `${round.name} (${round.on} ${host.name})`;
      const [violation] = twoOwners();
      if (violation) return { line: title, violation };
      const reset = (await findReset()).join(", ") || "none";
      return { line: `${title}: reset: ${reset}; writes paused ${longestPause(writer, began)} s; one owner` };
    }
    return { writer, play };
  },
};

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
