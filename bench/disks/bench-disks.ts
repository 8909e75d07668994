import { loadavg } from "node:os";
import { measureWrites, prepareWrites, type WriteRates } from "@/bench/disks/measure-writes";
import { duringResync, resyncSeconds } from "@/bench/disks/resync";
import { describeMachine } from "@/bench/failover/machine";
import { quantile } from "@/bench/failover/quantile";
import { type Goal, printGoals } from "@/bench/goals";
import { writeReport } from "@/bench/report";
import { newDiskSettings } from "@/features/storage/replicated-disks/compiler/edit-drbd-file";
import { diskNodes, findOwner, makeReplicatedDisk, makeVolumes } from "@/lab/stand/disk-cluster";
import { makeCluster, openStand, type Stand } from "@/lab/stand/stand";

const DISK_MIB = 1900;
/** DRBD throttles a resync by its average rate of up to six seconds. */
const BUSY_SECONDS = 6;
const mountPoint = "/srv/data";
const kinds = ["alone", "asynchronous", "synchronous", "resyncing"] as const;
type Round = Record<(typeof kinds)[number], WriteRates> & { idleResyncMib: number; busyResyncMib: number };

/** `npm run bench -- disks`: writes to a plain volume and to a replicated disk, and full resyncs without and with writers. */
export async function benchDisks({ rounds }: { rounds: number }): Promise<void> {
  const stand = await openStand({
    name: `bench-${process.pid}`,
    servers: 2,
    kernel: "uml",
    memoryMiB: 2048,
    onProgress: console.log,
  });
  try {
    const clusterId = await makeDisks(stand);
    const samples: Round[] = [];
    for (let round = 1; round <= rounds; round++) {
      samples.push(await playRound(stand, clusterId));
      console.log(`round ${round} of ${rounds}: ${JSON.stringify(samples.at(-1))}`);
    }
    print(samples);
    const journals = await Promise.all(
      stand.lab.hosts.map((host) => host.run(["journalctl", "--unit=corosync"])),
    );
    const heartbeatWarnings =
      journals.join("").match(/.*(Token has not been received|A processor failed|link: \d+ is down).*/g) ??
      [];
    console.log(`late tokens and lost heartbeat links: ${heartbeatWarnings.length}`);
    await writeReport("bench-disks", {
      ...(await describeMachine()),
      load: loadavg(),
      heartbeatWarnings,
      samples,
    });
  } finally {
    await stand.close();
  }
}

/** Returns the cluster's id. */
async function makeDisks(stand: Stand): Promise<string> {
  const { id: clusterId } = await makeCluster(stand, { name: "disks", hosts: diskNodes, isLikeWizard: true });
  for (const host of stand.lab.hosts) await makeVolumes(host, { data: DISK_MIB, alone: 128 });
  await makeReplicatedDisk(stand, { clusterId, name: "Data", device: "/dev/lab/data", mountPoint });
  const { owner, standby } = await findOwner(stand, mountPoint);
  await owner.run(["mkfs.ext4", "-q", "-b", "4096", "/dev/lab/alone"]);
  await owner.run(["mount", "/dev/lab/alone", "/mnt"]);
  for (const folder of ["/mnt", mountPoint]) await prepareWrites(owner, folder);
  // The lab's disks are sparse files, and the first resync allocates the standby's.
  await resyncSeconds(standby);
  return clusterId;
}

async function playRound(stand: Stand, clusterId: string): Promise<Round> {
  const { owner, standby } = await findOwner(stand, mountPoint);
  const inMode = async (mode: "asynchronous" | "synchronous", seconds: number) => {
    const settings = { ...newDiskSettings(8), mode };
    await stand.client.operate({
      type: "replicated-disk.configure",
      clusterId,
      resource: "Data-Copy",
      settings,
    });
    return measureWrites(owner, mountPoint, seconds);
  };
  const alone = await measureWrites(owner, "/mnt", 0.5);
  const asynchronous = await inMode("asynchronous", 1);
  const synchronous = await inMode("synchronous", 3);
  const idleResyncMib = DISK_MIB / (await resyncSeconds(standby));
  const busy = await duringResync(standby, () => measureWrites(owner, mountPoint, BUSY_SECONDS));
  return {
    alone,
    asynchronous,
    synchronous,
    resyncing: busy.result,
    idleResyncMib,
    busyResyncMib: busy.mibPerSecond,
  };
}

function print(samples: readonly Round[]): void {
  const median = (figure: (round: Round) => number) =>
    Number(quantile(samples.map(figure), 0.5).toPrecision(3));
  console.table(
    kinds.map((kind) => ({
      kind,
      latencyMs: median((round) => 1000 / round[kind].smallPerSecond),
      mibPerSecond: median((round) => round[kind].mibPerSecond),
    })),
  );
  console.log(`resync beside the writers: ${median((round) => round.busyResyncMib)} MiB/s`);
  const goal = (
    what: string,
    rate: keyof WriteRates,
    atLeast: number,
    figure = (round: Round) => round.resyncing[rate],
  ): Goal => ({
    what,
    rounds: samples.length,
    measured: median(figure),
    unit: rate === "mibPerSecond" ? "MiB/s" : "writes/s",
    baseline: { name: "replicated writes", measured: median((round) => round.synchronous[rate]) },
    limit: { atLeast },
  });
  printGoals([
    goal("resync of an idle disk", "mibPerSecond", 0.7, (round) => round.idleResyncMib),
    goal("large writes during a resync", "mibPerSecond", 0.5),
    goal("small writes during a resync", "smallPerSecond", 0.5),
  ]);
}
