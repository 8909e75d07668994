import { describe, expect, it } from "vitest";
import { silenceIsUnknown } from "@/lab/torture/invariants/silence-is-unknown";
import { calm, fault, held, said, view, word } from "@/lab/torture/invariants/testing/rounds";
import type { ViewSample } from "@/lab/torture/records";

describe("I5, silence is unknown", () => {
  const frozen = fault("freeze-twenty-tokens", { host: "bravo", owned: false, from: 1000, to: 9000 });
  const at = (when: number, state: string, before: ViewSample[] = []) =>
    silenceIsUnknown({
      ...calm,
      holdings: [held("power", "bravo", 0, 9000)],
      to: 9000,
      faults: [frozen],
      views: [...before, view(when, said("alpha", state), word("alpha"))],
    });

  it("gives the console three seconds, and then no more", () => {
    expect(at(3900, "up")).toEqual([]);
    expect(at(4100, "up")).toMatchObject([{ invariant: "I5" }]);
    for (const state of ["unknown", "fencing", "down"]) expect(at(8000, state)).toEqual([]);
  });

  it("gives it the same after it was silent itself", () => {
    expect(at(6000, "up", [view(5000, null, word("alpha"))])).toEqual([]);
    expect(at(8100, "up", [view(5000, null, word("alpha"))])).toHaveLength(1);
  });

  it.each([3000, 900])("ends with a restart of the host, which was switched off at %i ms", (offAt) => {
    const holdings = [held("power", "bravo", 0, offAt), held("power", "bravo", 4500, 9000)];
    const round = (when: number) => ({
      ...calm,
      to: 9000,
      holdings,
      faults: [frozen],
      views: [view(when, said("alpha"), word("alpha"))],
    });
    expect(silenceIsUnknown(round(4400))).toHaveLength(1);
    expect(silenceIsUnknown(round(8500))).toEqual([]);
  });

  it("takes a host without power for silent", () => {
    const holdings = [held("power", "bravo", 0, 1000)];
    const views = [view(4500, said("alpha", "up"), word("alpha"))];
    expect(silenceIsUnknown({ ...calm, holdings, views })).toHaveLength(1);
  });
});
