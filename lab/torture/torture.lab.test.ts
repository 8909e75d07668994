import { setTimeout as pause } from "node:timers/promises";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { until } from "@/lab/stand/until";
import { type Bench, openBench } from "@/lab/torture/bench";
import type { FaultId } from "@/lab/torture/faults/fault-table";
import { becomesHealthy } from "@/lab/torture/health";
import { monotonicMs } from "@/lab/torture/monotonic";
import type { Target } from "@/lab/torture/plan";
import { playAndJudge } from "@/lab/torture/run";

/** A few rounds that between them hold most invariants against something; the long run is `npm run torture`. */
const rounds: [FaultId, Target][][] = [
  [
    ["crash", "owner"],
    ["kill-console", "owner"],
  ],
  [
    ["fencing-fails", "owner"],
    ["crash", "owner"],
  ],
  [["partition", "standby"]],
  [
    ["kill-service", "owner"],
    ["heartbeat-cable", "standby"],
  ],
];

const planned = (number: number, faults: [FaultId, Target][]) => ({
  number,
  faults: faults.map(([fault, target]) => ({ fault, target, atMs: 0 })),
});
const folder = "test-results/torture";

describe("a short torture", () => {
  let bench: Bench;
  beforeAll(async () => {
    bench = await openBench({ name: `torture-${process.pid}`, fencing: true });
    expect(await becomesHealthy(bench, 60, () => {})).not.toBeNull();
  });
  afterAll(async () => {
    await bench?.close();
  });

  it.each(rounds.map((faults, i) => [faults.map(([fault]) => fault).join(" and "), i + 1, faults] as const))(
    "holds every invariant through %s",
    async (_, number, faults) => {
      const { violations, healthyAfterMs } = await playAndJudge(bench, planned(number, [...faults]), folder);
      expect(violations.map(({ invariant, what }) => `${invariant} ${what}`)).toEqual([]);
      expect(healthyAfterMs).not.toBeNull();
    },
  );

  it("fences no node for short pauses, wherever they fall between two pings", async () => {
    const { lab } = bench.stage.stand;
    const [alpha, bravo] = [lab.host("alpha"), lab.host("bravo")];
    const pings = async () =>
      Number(
        (
          await alpha.run(["corosync-cmapctl", "-m", "stats", "-g", "stats.knet.node2.link0.rx_pong_packets"])
        ).split("=")[1],
      );
    const waitForPings = async (count: number) => {
      const before = await pings();
      await until(`${count} pings are answered`, 60, async () => (await pings()) >= before + count);
    };
    // knet is more patient with a link that has just returned.
    await waitForPings(50);
    const from = monotonicMs();
    for (let ms = 400; ms <= 750; ms += 25) {
      await bravo.freeze();
      await pause(ms);
      await bravo.thaw();
      await waitForPings(7);
    }
    expect(await bench.power.doneSince(from)).toEqual([]);
  });

  it("sees two owners once fencing is switched off: the checkers are alive", async () => {
    const [host] = bench.stage.stand.lab.hosts;
    await host?.run(["crm_attribute", "--name", "stonith-enabled", "--update", "false"]);
    const { violations } = await playAndJudge(bench, planned(99, [["partition", "owner"]]), folder);
    const twice = violations.filter(({ invariant }) => invariant === "I1").map(({ what }) => what);
    expect(twice.some((what) => what.startsWith("the address"))).toBe(true);
    expect(twice.some((what) => what.startsWith("the disk"))).toBe(true);
    expect(twice.some((what) => what.startsWith("the service"))).toBe(true);
  });
});
