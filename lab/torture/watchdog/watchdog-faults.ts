import type { Lab, LabHost } from "@/lab/lab";
import { until } from "@/lab/stand/until";
import { oneOf, randomOf, type Target, targets } from "@/lab/torture/plan";

interface Scene {
  lab: Lab;
  host: LabHost;
  other: LabHost;
  witness: LabHost;
}

interface WatchdogFault {
  make(scene: Scene): Promise<unknown>;
  /** How many nodes must be reset before the fault ends. Missing: it ends by itself, and only the invariants count. */
  resets?: number;
}

const signal = (host: LabHost, unit: string, name: string) =>
  host.run(["systemctl", "kill", "--kill-who=main", `--signal=${name}`, unit]);

const quorumOf = async (host: LabHost) => (await host.exec(["corosync-quorumtool", "-s"])).stdout;

export const hasVotes = async (host: LabHost, votes: number): Promise<boolean> =>
  new RegExp(`Total votes: +${votes}`).test(await quorumOf(host));

/** The other node now begins to wait for the watchdog. */
const noticed = ({ host, other }: Scene) =>
  until(`${other.name} misses ${host.name}`, 60, async () => /Nodes: +1/.test(await quorumOf(other)));

async function loseWitness({ witness, host, other }: Scene): Promise<void> {
  await witness.crash();
  for (const node of [host, other])
    await until(`${node.name} misses the witness`, 60, () => hasVotes(node, 2));
}

const hangCorosync = ({ host }: Scene) => signal(host, "corosync", "STOP");
const partition = ({ lab, host }: Scene) => lab.partition([host.name]);
const andPartition = (first: WatchdogFault["make"]) => (scene: Scene) =>
  first(scene).then(() => partition(scene));

const watchdogFaults = {
  "hung-corosync": { make: hangCorosync, resets: 1 },
  partition: { make: partition, resets: 1 },
  "killed-corosync": { make: ({ host }) => signal(host, "corosync", "KILL"), resets: 1 },
  "lost-witness": { make: loseWitness, resets: 0 },
  "short-partition": {
    async make(scene) {
      await partition(scene);
      await noticed(scene);
      await scene.lab.heal();
    },
  },
  "short-hang": {
    async make(scene) {
      await hangCorosync(scene);
      await noticed(scene);
      // The watchdog may have been faster.
      await signal(scene.host, "corosync", "CONT").catch(() => undefined);
    },
  },
  "cut-link": { make: ({ lab, host, other }) => lab.partition([host.name], [other.name]), resets: 1 },
  "lost-witness-and-partition": { make: andPartition(loseWitness), resets: 2 },
  "killed-pacemaker": { make: ({ host }) => signal(host, "pacemaker", "KILL"), resets: 1 },
  "fast-reboot": { make: ({ host }) => host.crash().then(() => host.start()), resets: 1 },
  // Only the watchdog ends this owner. With a link, DRBD would refuse a second one; with Corosync, it would miss its quorum.
  "hang-and-partition": { make: andPartition(hangCorosync), resets: 1 },
  // SBD reads the quorum from the CIB, which the controller writes.
  "hung-controller-and-partition": {
    make: andPartition(({ host }) => host.run(["pkill", "-STOP", "--full", "/pacemaker-controld$"])),
    resets: 1,
  },
  // A living SBD resets its node itself, so only this shows that the device does.
  "hung-sbd-and-partition": {
    make: andPartition(({ host }) => host.run(["systemctl", "kill", "--signal=STOP", "sbd", "pacemaker"])),
    resets: 1,
  },
} satisfies Record<string, WatchdogFault>;

type Round = WatchdogFault & { name: string; on: Target };

export const roundWithoutWatchdog: Round = {
  ...watchdogFaults["hang-and-partition"],
  name: "hang-and-partition",
  on: "owner",
};

/** The fault of a round, counted from 1: first each one on the owner, then as the seed chooses. */
export function planWatchdogRound(seed: number, number: number): Round {
  const planned = (on: Target) =>
    Object.entries<WatchdogFault>(watchdogFaults).map(([name, fault]) => ({ ...fault, name, on }));
  return planned("owner")[number - 1] ?? oneOf(targets.flatMap(planned), randomOf(seed, number));
}
