import { readFile } from "node:fs/promises";
import { afterAll, beforeAll, expect, it } from "vitest";
import { poll } from "@/common/poll";
import { MINUTE_MS } from "@/common/time-units";
import type { LabHost } from "@/lab/lab";
import { diskNodes, diskTiming, findOwner, waitProtected } from "@/lab/stand/disk-cluster";
import { makeCluster, openStand, type Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";
import { atDepth } from "@/lab/test-depth";

const MINUTES = atDepth({ all: 1, soak: 60 });
const FOLDER = "/var/lib/understudy-disks";
const PROGRAM = "/root/pressure.py";
/** The kernel's own limit for a hung task. */
const HUNG_S = 120;
const IN_SYNC = /cs:Connected .* ds:UpToDate\/UpToDate/;
const SLOW = { timeoutMs: 300_000 };

let stand: Stand;
let owner: LabHost;
let standby: LabHost;

const onBoth = <T>(work: (host: LabHost) => Promise<T>) => Promise.all(stand.lab.hosts.map(work));
const start = (host: LabHost, job: "hold" | "write") =>
  host.run(
    [
      "systemd-run",
      `--unit=${job}`,
      ...(job === "hold"
        ? [
            "--property=Restart=always",
            "--property=StartLimitIntervalSec=0",
            "--property=OOMScoreAdjust=1000",
          ]
        : []),
      "python3",
      PROGRAM,
      job,
    ],
    SLOW,
  );
const sumOf = (text: string, pattern: RegExp) =>
  [...text.matchAll(pattern)].reduce((sum, [, count]) => sum + Number(count), 0);

async function measure(host: LabHost) {
  const text = await host.run(["cat", "/proc/vmstat", "/proc/meminfo", "/proc/drbd"], SLOW);
  expect(text).toMatch(IN_SYNC);
  return {
    stalls: sumOf(text, /^allocstall\w* (\d+)/gm),
    availableMib: Math.round(sumOf(text, /^MemAvailable: +(\d+)/gm) / 1024),
    writtenMib: Math.round(sumOf(text, / dw:(\d+)/g) / 1024),
  };
}

beforeAll(async () => {
  stand = await openStand({
    name: `pressure-${process.pid}`,
    servers: 2,
    kernel: "uml",
    hasSpareDisk: false,
  });
  const { id: clusterId } = await makeCluster(stand, {
    name: "pressure",
    hosts: diskNodes,
    timing: { ...diskTiming, tokenMs: 20_000 },
  });
  const disks = diskNodes.map((node) => ({ node, place: { kind: "file", folder: FOLDER } as const }));
  await stand.client.operate(
    {
      type: "replicated-disk.create",
      clusterId,
      name: "Data",
      mountPoint: "/srv/data",
      network: "private",
      disks,
      sizeMib: 1024,
    },
    { seconds: 400, onStep: console.log },
  );
  await waitProtected(stand, clusterId);
  ({ owner, standby } = await findOwner(stand, "/srv/data"));
  // Only the disk is tested. A failover or a lost connection would end a hang before it is seen.
  await stand.console.stop();
  await owner.run(["crm_attribute", "--name=maintenance-mode", "--update=true"], SLOW);
  const program = await readFile(new URL("testing/pressure.py", import.meta.url), "utf8");
  await onBoth(async (host) => {
    await host.run(["systemctl", "stop", "understudy-agent", "pacemaker", "corosync"], SLOW);
    await host.writeFile(PROGRAM, program);
  });
  for (const host of stand.lab.hosts)
    await host.run(
      [
        "drbdadm",
        "net-options",
        "--timeout=600",
        "--ping-int=90",
        "--connect-int=90",
        "--ping-timeout=300",
        "--ko-count=0",
        "Data",
      ],
      SLOW,
    );
});
afterAll(() => stand?.close());

it(
  "a disk in files resyncs and keeps writing while both nodes lack memory, and its copies stay equal",
  async () => {
    const first = await onBoth(measure);
    await onBoth((host) => start(host, "hold"));
    await start(owner, "write");
    // A resync uses most of DRBD's buffers.
    await standby.run(["drbdadm", "invalidate", "Data"], SLOW);
    await until("the end of the resync", 600, async () =>
      IN_SYNC.test(await standby.run(["cat", "/proc/drbd"], SLOW)),
    );
    const began = performance.now();
    const samples = [first];
    await poll(
      async () => {
        const minutes = (performance.now() - began) / MINUTE_MS;
        if (minutes < samples.length) return false;
        samples.push(await onBoth(measure));
        const [progress = "", uptime = ""] = (
          await owner.run(["cat", "/run/pressure", "/proc/uptime"], SLOW)
        ).split("\n");
        console.log(`minute ${Math.floor(minutes)}: ${progress} ${JSON.stringify(samples.at(-1))}`);
        const { at, longestSeconds } = JSON.parse(progress);
        expect(Math.max(longestSeconds, Number.parseFloat(uptime) - at)).toBeLessThan(HUNG_S);
        return samples.length > MINUTES;
      },
      { withinMs: (MINUTES + 5) * MINUTE_MS, everyMs: 1000 },
    );
    expect(samples).toHaveLength(MINUTES + 1);
    await owner.run(["systemctl", "is-active", "write"], SLOW);
    await onBoth((host) => host.run(["systemctl", "stop", "hold"], SLOW));
    await owner.run(["systemctl", "stop", "write"], SLOW);
    await owner.run(["umount", "/srv/data"], SLOW);
    await owner.run(["e2fsck", "-fn", "/dev/drbd0"], SLOW);

    const bytes = (await owner.run(["blockdev", "--getsize64", "/dev/drbd0"])).trim();
    const [one, other] = await onBoth((host) =>
      host.run(["bash", "-o", "pipefail", "-c", `head --bytes=${bytes} ${FOLDER}/*.img | sha256sum`], SLOW),
    );
    expect(one).toBe(other);
    for (const [index, host] of stand.lab.hosts.entries()) {
      const stalls = samples.map((sample) => sample[index]?.stalls ?? 0);
      const pressed = stalls.filter((count, minute) => count > (stalls[minute - 1] ?? count)).length;
      console.log(`${host.name}: allocations stalled in ${pressed} of ${MINUTES} minutes`);
      expect(pressed).toBeGreaterThanOrEqual(0.9 * MINUTES);
      expect(await host.run(["dmesg"])).not.toMatch(/blocked for more than|I\/O error, dev (loop|drbd)/);
    }
  },
  (MINUTES + 25) * MINUTE_MS,
);
