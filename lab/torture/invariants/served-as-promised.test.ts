import { describe, expect, it } from "vitest";
import { outages, servedAsPromised } from "@/lab/torture/invariants/served-as-promised";
import { fault, writes } from "@/lab/torture/invariants/testing/rounds";
import type { MadeFault } from "@/lab/torture/records";

describe("I3, served as promised", () => {
  const round = (faults: MadeFault[], gap: [number, number], healthy: number | null = 19_000) => ({
    faults,
    writes: writes(30_000, gap),
    to: 30_000,
    healthy,
    promiseMs: 3000,
  });

  it("finds the time between acknowledged writes, the end of the round included", () => {
    expect(outages(writes(2000, [500, 1500]), 5000, 400)).toEqual([
      { from: 500, to: 1500 },
      { from: 1900, to: 5000 },
    ]);
  });

  it("lets a takeover last as long as promised, and not longer", () => {
    expect(servedAsPromised(round([fault("crash")], [1000, 3900]))).toEqual([]);
    expect(servedAsPromised(round([fault("crash")], [1000, 4200]))).toMatchObject([{ invariant: "I3" }]);
  });

  it("gives a fault that takes the service away until it is undone, and then the promise", () => {
    expect(servedAsPromised(round([fault("all-cables")], [1000, 7900]))).toEqual([]);
    expect(servedAsPromised(round([fault("all-cables")], [1000, 8200]))).toHaveLength(1);
  });

  it("allows for a restart from the end of what leaves nobody to serve, where a fault has struck each of the hosts, and not one of them twice", () => {
    const crash = fault("crash", { from: 3000, to: 6000 });
    const frozen = fault("freeze-twenty-tokens", { host: "bravo", owned: false, from: 1000, to: 12_000 });
    const found = (until: number, ...faults: MadeFault[]) => servedAsPromised(round(faults, [3000, until]));
    expect(found(24_900, crash, frozen)).toEqual([]);
    expect(found(25_200, crash, frozen)).toMatchObject([{ invariant: "I3" }]);
    const others = [
      { ...frozen, fault: "stop-agent" as const },
      { ...frozen, host: "alpha" },
    ];
    for (const other of others) expect(found(14_900, crash, other)).toMatchObject([{ invariant: "I3" }]);
  });

  it("lets nothing be noticed of what must not interrupt, nor of a crash of the standby", () => {
    expect(servedAsPromised(round([fault("heartbeat-cable")], [1000, 2500]))).toHaveLength(1);
    expect(servedAsPromised(round([fault("crash", { owned: false })], [1000, 2500]))).toHaveLength(1);
  });

  it("does not excuse a later outage with a fault that was over", () => {
    expect(servedAsPromised(round([fault("all-cables")], [12_000, 16_000]))).toHaveLength(1);
  });

  it("wants the cluster healthy by itself", () => {
    expect(servedAsPromised(round([], [0, 0], null))).toMatchObject([{ invariant: "I3" }]);
  });
});
