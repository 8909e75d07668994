import { loadavg } from "node:os";
import { describeMachine } from "@/bench/failover/machine";
import { quantile } from "@/bench/failover/quantile";
import { writeReport } from "@/bench/report";
import type { LabHost } from "@/lab/lab";
import { findOwner, makeDiskCluster, makeReplicatedDisk, makeVolumes } from "@/lab/stand/disk-cluster";
import { openStand } from "@/lab/stand/stand";

const SMALL_WRITES = 500;
const LARGE_WRITE_MIB = 64;
const DISK_MIB = 1024;
const SLOW = { timeoutMs: 900_000 };
const mountPoint = "/srv/data";
const kinds = ["alone", "asynchronous", "synchronous"] as const;
type Sample = { kind: (typeof kinds)[number]; latencyMs: number; mibPerSecond: number };

/**
 * `npm run bench -- disks`: writes to a replicated disk in both modes and to a plain volume of the same disk, in turns; then
 * a full resync. Writes test-results/bench-disks.json.
 */
export async function benchDisks({ rounds }: { rounds: number }): Promise<void> {
  const stand = await openStand({
    name: `bench-${process.pid}`,
    servers: 2,
    kernel: "uml",
    onProgress: console.log,
  });
  try {
    const clusterId = await makeDiskCluster(stand, "disks");
    for (const host of stand.lab.hosts) await makeVolumes(host, { data: DISK_MIB, alone: 512 });
    await makeReplicatedDisk(stand, { clusterId, name: "Data", device: "/dev/lab/data", mountPoint });
    const { owner, standby } = await findOwner(stand, mountPoint);
    await owner.run(["mkfs.ext4", "-q", "-b", "4096", "/dev/lab/alone"], SLOW);
    await owner.run(["mount", "/dev/lab/alone", "/mnt"]);
    // Allocates the files' blocks, so that all rounds only overwrite.
    for (const folder of ["/mnt", mountPoint]) await measure(owner, folder);

    const samples: Sample[] = [];
    for (let round = 1; round <= rounds; round++) {
      console.log(`round ${round} of ${rounds}`);
      for (const kind of kinds) {
        if (kind !== "alone") {
          const settings = { mode: kind, copyLimitMib: 4096, compareEveryDays: null };
          await stand.client.operate({
            type: "replicated-disk.configure",
            clusterId,
            resource: "Data-Copy",
            settings,
          });
        }
        samples.push({ kind, ...(await measure(owner, kind === "alone" ? "/mnt" : mountPoint)) });
      }
    }
    const median = (kind: Sample["kind"], figure: "latencyMs" | "mibPerSecond") =>
      quantile(
        samples.filter((sample) => sample.kind === kind).map((sample) => sample[figure]),
        0.5,
      );
    const writes = kinds.map((kind) => ({
      kind,
      latencyMs: rounded(median(kind, "latencyMs")),
      latencyRatio: rounded(median(kind, "latencyMs") / median("alone", "latencyMs")),
      mibPerSecond: rounded(median(kind, "mibPerSecond")),
      throughputRatio: rounded(median(kind, "mibPerSecond") / median("alone", "mibPerSecond")),
    }));
    console.table(writes);
    const seconds = await resyncSeconds(standby);
    const resync = {
      mib: DISK_MIB,
      seconds: rounded(seconds),
      throughputRatio: rounded(DISK_MIB / seconds / median("alone", "mibPerSecond")),
    };
    console.table({ resync });

    const report = { ...(await describeMachine()), load: loadavg(), writes, resync, samples };
    await writeReport("bench-disks", report);
  } finally {
    await stand.close();
  }
}

const rounded = (value: number): number => Number(value.toPrecision(3));

async function measure(host: LabHost, folder: string): Promise<Omit<Sample, "kind">> {
  const secondsOf = async (...options: string[]) => {
    const argv = ["dd", "if=/dev/zero", `of=${folder}/bench`, "conv=notrunc,fdatasync", ...options];
    const { code, stderr } = await host.exec(argv, SLOW);
    const seconds = /copied, ([\d.]+) s/.exec(stderr)?.[1];
    if (code !== 0 || !seconds) throw new Error(`dd failed: ${stderr}`);
    return Number(seconds);
  };
  return {
    latencyMs:
      ((await secondsOf("bs=4k", `count=${SMALL_WRITES}`, "oflag=direct,dsync")) * 1000) / SMALL_WRITES,
    mibPerSecond: LARGE_WRITE_MIB / (await secondsOf("bs=1M", `count=${LARGE_WRITE_MIB}`, "oflag=direct")),
  };
}

async function resyncSeconds(standby: LabHost): Promise<number> {
  const began = performance.now();
  await standby.run(["drbdadm", "invalidate", "Data"]);
  await standby.run(["drbdsetup", "wait-sync", "0"], SLOW);
  const seconds = (performance.now() - began) / 1000;
  const state = await standby.run(["drbdadm", "dstate", "Data"]);
  if (!state.startsWith("UpToDate")) throw new Error(`the resync ended with ${state}`);
  return seconds;
}
