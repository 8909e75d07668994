import { setTimeout as pause } from "node:timers/promises";
import { describeMachine } from "@/bench/failover/machine";
import { quantile } from "@/bench/failover/quantile";
import { delaysOf, FILES_PER_DIRECTORY, fileOf, fill } from "@/bench/folders/files";
import { idlePercent, monitorPercent } from "@/bench/folders/idle-cost";
import { LSYNCD_FOLDER, shareConnection, startLsyncd } from "@/bench/folders/lsyncd";
import { printGoals } from "@/bench/goals";
import { writeReport } from "@/bench/report";
import { installOffered } from "@/lab/install-offered";
import type { LabHost } from "@/lab/lab";
import { makeWebCluster, openStand, type Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";

const FOLDER = "/srv/ours";
/** After a file has arrived, our round still saves its records. That must not slow the next contestant. */
const AFTERMATH_MS = 500;
/** The next scan checks the last change again. The search for databases reads all files five minutes after the first copy. */
const IDLE_AFTER_MS = { change: 65_000, firstCopy: 310_000 };
const IDLE_ROUNDS = 10;
const STREAM_EVERY_MS = 200;

const contestants = [
  { name: "ours", folder: FOLDER, isShared: false },
  { name: "lsyncd", folder: LSYNCD_FOLDER, isShared: false },
  { name: "lsyncd, shared SSH connection", folder: LSYNCD_FOLDER, isShared: true },
];

interface Options {
  rounds: number;
  directories: number;
  seconds: number;
}

/** `npm run bench -- folders`. Writes test-results/bench-folders.json. */
export async function benchFolders(options: Options): Promise<void> {
  const { rounds, directories, seconds } = options;
  const stand = await openStand({ name: `bench-${process.pid}`, servers: 2, onProgress: console.log });
  try {
    await Promise.all(
      stand.lab.hosts.map(async (host) => {
        await installOffered(host, ["unison", "openssh-server", "lsyncd"]);
        await host.run(["systemctl", "enable", "--now", "ssh"]);
        for (const folder of [FOLDER, LSYNCD_FOLDER]) await fill(host, folder, directories);
      }),
    );
    const { active, standby, shownLag } = await synchronise(stand);
    const copiedAt = performance.now();
    await startLsyncd(active, standby);
    const delays = await measureDelays(active, standby, options);
    console.table(
      delays.map(({ name, single, stream }) => ({
        name,
        "single, p50 ms": quantile(single, 0.5),
        "single, p95 ms": quantile(single, 0.95),
        "stream, p50 ms": quantile(stream, 0.5),
        "stream, p95 ms": quantile(stream, 0.95),
      })),
    );

    console.log("waiting until the folder is idle");
    await pause(Math.max(IDLE_AFTER_MS.change, copiedAt + IDLE_AFTER_MS.firstCopy - performance.now()));
    const idleRounds = await measureIdle(active, standby, seconds);
    console.table(idleRounds);
    const mean = (node: "onActive" | "onStandby") =>
      idleRounds.reduce((sum, round) => sum + round[node], 0) / IDLE_ROUNDS;
    const idle = {
      onActive: mean("onActive"),
      onStandby: mean("onStandby"),
      monitor: await monitorPercent(active),
      shownLagSeconds: await shownLag(),
    };
    console.table(idle);

    const files = directories * FILES_PER_DIRECTORY;
    const [ours, ...baselines] = delays.map(({ name, single }) => ({
      name,
      measured: quantile(single, 0.95),
    }));
    printGoals([
      ...baselines.map((baseline) => ({
        what: `a changed file among ${files}, p95`,
        rounds,
        measured: ours?.measured ?? Number.NaN,
        unit: "ms",
        baseline,
        limit: { atMost: 1 },
      })),
      {
        what: "idle folder, busier node",
        rounds: IDLE_ROUNDS,
        measured: Math.max(idle.onActive + idle.monitor, idle.onStandby),
        unit: "% of a core",
        limit: { atMost: 2 },
      },
    ]);
    await writeReport("bench-folders", {
      ...(await describeMachine()),
      files,
      seconds,
      delays,
      idle,
      idleRounds,
    });
  } finally {
    await stand.close();
  }
}

/** With the dialog's defaults. */
async function synchronise(stand: Stand) {
  const { client, lab } = stand;
  const { id: clusterId } = await makeWebCluster(stand, { name: "web", hosts: ["alpha", "bravo"] });
  console.log("synchronising the folder");
  await client.operate(
    { type: "folder.synchronise", clusterId, group: "Web", settings: { directory: FOLDER } },
    { seconds: 300 },
  );
  const copy = async () => (await client.state()).clusters[clusterId]?.syncedFolders[0]?.copies[0];
  const shownLag = async () => (await copy())?.behindSeconds;
  await until("the first copy", 600, shownLag);
  const standby = lab.host((await copy())?.node ?? "");
  return { active: lab.host(standby.name === "alpha" ? "bravo" : "alpha"), standby, shownLag };
}

async function measureDelays(active: LabHost, standby: LabHost, { rounds, directories }: Options) {
  console.log("changing files");
  let changes = 0;
  async function change({ folder, isShared }: (typeof contestants)[number], length: number) {
    await shareConnection(active, isShared);
    const files = Array.from({ length }, () => fileOf(folder, directories, changes++));
    const delays = await delaysOf(active, standby, files, STREAM_EVERY_MS);
    if (folder === FOLDER) await pause(AFTERMATH_MS);
    return delays;
  }
  const results = contestants.map((each) => ({ ...each, single: [] as number[], stream: [] as number[] }));
  // A warm-up: the nodes index the folder after its first copy.
  for (const each of results) await change(each, 1);
  for (const each of results) each.stream = await change(each, rounds);
  for (let round = 0; round < rounds; round++)
    for (const each of results) each.single.push(...(await change(each, 1)));
  return results;
}

async function measureIdle(active: LabHost, standby: LabHost, seconds: number) {
  console.log(`measuring ${IDLE_ROUNDS} rounds of ${seconds} s`);
  const rounds = [];
  while (rounds.length < IDLE_ROUNDS) {
    const [onActive, onStandby] = await Promise.all([
      idlePercent(active, seconds),
      idlePercent(standby, seconds),
    ]);
    rounds.push({ onActive, onStandby });
  }
  return rounds;
}
