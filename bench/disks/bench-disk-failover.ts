import { loadavg } from "node:os";
import { type Crash, crashOwner, restorePair } from "@/bench/disks/crash-owner";
import { makeHandMadePair } from "@/bench/disks/hand-made-pair";
import { LedgerClient } from "@/bench/disks/ledger-client";
import { makeOurPair } from "@/bench/disks/our-pair";
import { installPostgresql, type PostgresqlPair } from "@/bench/disks/postgresql-pair";
import { describeMachine } from "@/bench/failover/machine";
import { quantile } from "@/bench/failover/quantile";
import { printGoals } from "@/bench/goals";
import { writeReport } from "@/bench/report";
import { openStand } from "@/lab/stand/stand";
import { groupAddress } from "@/lab/stand/web-cluster";

/** As a real server, a fenced host does not return during the failover. */
const FIRMWARE_MS = 120_000;

/** `npm run bench -- disk-failover`: crashes under PostgreSQL on a replicated disk. Fails if an acknowledged write is lost. */
export async function benchDiskFailover({ rounds }: { rounds: number }): Promise<void> {
  const stand = await openStand({
    name: `bench-${process.pid}`,
    servers: 4,
    suite: "bookworm",
    kernel: "uml",
    memoryMiB: 1024,
    firmwareMs: FIRMWARE_MS,
    onProgress: console.log,
  });
  try {
    const { lab } = stand;
    console.log("installing PostgreSQL");
    await Promise.all(lab.hosts.map(installPostgresql));
    console.log("making the clusters");
    // One after the other: the wizard times the fence device.
    const ours = await makeOurPair(stand, groupAddress(lab));
    const byHand = await makeHandMadePair(lab, lab.hosts.slice(2), groupAddress(lab, 1));
    const contestants = [ours, byHand].map((pair) => ({ pair, client: new LedgerClient(pair.address) }));
    const machine = await describeMachine();
    const crashes: (Crash & { name: string })[] = [];
    for (let round = 1; round <= rounds; round++) {
      await Promise.all([ours, byHand].map(restorePair));
      for (const { pair, client } of contestants) {
        const crash = await crashOwner(lab, pair, client);
        crashes.push({ name: pair.name, ...crash });
        await writeReport("bench-disk-failover", { ...machine, load: loadavg(), crashes });
        const lost = await client.countLost();
        console.log(
          `round ${round}, ${pair.name}: ${crash.ms.written} ms, ${lost} of ${client.acknowledged} writes lost`,
        );
        if (lost > 0) throw new Error(`${pair.name} lost acknowledged writes`);
      }
      contestants.reverse();
    }
    console.table(crashes.map(({ name, ms }) => ({ name, ...ms })));
    const p95 = (pair: PostgresqlPair) =>
      quantile(
        crashes.filter(({ name }) => name === pair.name).map(({ ms }) => ms.written),
        0.95,
      );
    printGoals([
      {
        what: "crash, PostgreSQL on a replicated disk, p95",
        rounds,
        measured: p95(ours),
        unit: "ms",
        baseline: { name: byHand.name, measured: p95(byHand) },
        limit: { atMost: 0.4 },
      },
    ]);
  } finally {
    await stand.close();
  }
}
