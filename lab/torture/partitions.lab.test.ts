import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import type { SwitchBehaviour } from "@/lab/power-outlets";
import { until } from "@/lab/stand/until";
import { atDepth } from "@/lab/test-depth";
import { type Bench, openBench } from "@/lab/torture/bench";
import { becomesHealthy, forgetFailures } from "@/lab/torture/health";
import { oneOwner } from "@/lab/torture/invariants/one-owner";
import { monotonicMs } from "@/lab/torture/monotonic";
import { readServiceLives } from "@/lab/torture/samplers/token-disk";

// Two nodes with LAN-fast and a fencing delay in milliseconds for alpha. The delay fits the switch at its normal speed.

let bench: Bench;
beforeAll(async () => {
  bench = await openBench({ name: `partitions-${process.pid}`, fencing: true, fast: true });
});
afterAll(() => bench?.close());
beforeEach(recovers);

/** Fails if a host had to be switched on by hand. */
async function recovers(): Promise<void> {
  const notes: string[] = [];
  await becomesHealthy(bench, 90, (note) => notes.push(note), 500);
  expect(notes).toEqual([]);
}

const switched = async (action: string, from: number): Promise<string[]> =>
  (await bench.power.doneSince(from)).filter((done) => done.action === action).map(({ plug }) => plug);

/** Separates the nodes until `outcome` is over. Returns the hosts that were switched off until the cluster recovered. */
async function partition(
  device: SwitchBehaviour,
  outcome: (from: number) => Promise<unknown>,
): Promise<string[]> {
  const { stage, power, hosts } = bench;
  await power.behave(device);
  const from = monotonicMs();
  await stage.stand.lab.partition(["alpha"]);
  await outcome(from);
  await power.behave({});
  await stage.stand.lab.heal();
  await recovers();
  const { holdings } = await hosts.since(from);
  const lives = await readServiceLives(stage.tokenDisk, stage.hosts.length, from);
  expect(oneOwner({ holdings, lives })).toEqual([]);
  const off = await switched("off", from);
  await forgetFailures(bench);
  return off;
}

const areSwitchedOn = (count: number) => (from: number) =>
  until(`${count} hosts were switched on`, 90, async () => (await switched("on", from)).length >= count);

/** Every other round has the group on the node that loses. */
async function giveGroupTo(round: number): Promise<void> {
  const { stand, clusterId, group } = bench.stage;
  const node = round % 2 === 0 ? "alpha" : "bravo";
  if (bench.hosts.holders("address")[0] !== node)
    await stand.client.operate({ type: "group.move", clusterId, group, node });
}

const rounds = (soak: number, all = 1) => Array.from({ length: atDepth({ all, soak }) }, (_, i) => i + 1);

it.each(rounds(30, 2))(
  "a fast device switches off only the node without the head start (%i)",
  async (round) => {
    await giveGroupTo(round);
    expect(await partition({}, areSwitchedOn(1))).toEqual(["bravo"]);
  },
);

it.each(rounds(10))(
  "a device that has become slow switches off both, and two boots end it (%i)",
  async (round) => {
    await giveGroupTo(round);
    const off = await partition({ delayMs: 3000 + round * 100 }, areSwitchedOn(2));
    expect(off.sort()).toEqual(["alpha", "bravo"]);
  },
);

it.each(rounds(10))("nothing is taken over while the device refuses (%i)", async (round) => {
  await giveGroupTo(round);
  const owners = bench.hosts.holders("address");
  await partition({ refuses: true }, async (from) => {
    await until("both nodes have asked in vain", 30, async () => {
      return new Set((await bench.power.refusedSince(from)).map(({ plug }) => plug)).size === 2;
    });
    expect(bench.hosts.holders("address")).toEqual(owners);
    expect(await switched("off", from)).toEqual([]);
    const repaired = monotonicMs();
    await bench.power.behave({});
    await areSwitchedOn(1)(repaired);
  });
});
