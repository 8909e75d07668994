import { describe, expect, it } from "vitest";
import { noTakeoverUnfenced } from "@/lab/torture/invariants/no-takeover-unfenced";
import { calm, fault, life, off, said, word } from "@/lab/torture/invariants/testing/rounds";

describe("I6, fencing failed: no takeover, and the console says so", () => {
  const faults = [fault("fencing-fails", { from: 900, to: 9000 }), fault("crash", { host: "alpha" })];
  const unclean = { alpha: word(null, { unclean: true }), bravo: null };
  const began = 1_000_000;
  const failed = (at: number) => ({ ...said(null), fencings: [{ target: "alpha", status: "failed", at }] });
  const telling = failed(began + 3000);
  const refused = off("alpha", 3000);
  const views = [{ at: 4000, console: telling, cluster: unclean }];
  const { fencing } = calm;
  const round = { began, faults, refused, fencing, views, switched: [], lives: [] };

  it("holds where nothing begins elsewhere and it was said", () => {
    expect(noTakeoverUnfenced({ ...round, lives: [life("alpha", -100, 1000)] })).toEqual([]);
  });

  it("sees a takeover of what nothing fenced", () => {
    const lives = [life("alpha", -100, 1000), life("bravo", 4000, 9000)];
    expect(noTakeoverUnfenced({ ...round, lives })).toMatchObject([{ invariant: "I6" }]);
    expect(noTakeoverUnfenced({ ...round, switched: off("alpha", 3500), lives })).toEqual([]);
    const inOrder = [life("alpha", -100, 500), life("bravo", 4000, 9000)];
    expect(noTakeoverUnfenced({ ...round, lives: inOrder })).toEqual([]);
  });

  it("detects a console that does not report the failure, and does not accept an older one", () => {
    for (const console of [said(null), failed(began - 60_000)]) {
      const silent = [{ at: 4000, console, cluster: unclean }];
      expect(noTakeoverUnfenced({ ...round, views: silent })).toHaveLength(1);
      // Without quorum nobody asked the switch, so nothing failed.
      expect(noTakeoverUnfenced({ ...round, views: silent, refused: [] })).toEqual([]);
    }
  });

  it("does not take for failed what Pacemaker's fencer tried again and carried out, unless Pacemaker itself has it so", () => {
    const silent = [{ at: 4000, console: said(null), cluster: unclean }];
    const obeyed = { ...round, views: silent, switched: off("alpha", 9200) };
    expect(noTakeoverUnfenced(obeyed)).toEqual([]);
    expect(noTakeoverUnfenced({ ...obeyed, switched: off("alpha", 2000) })).toHaveLength(1);
    const failure = (at: number) => ({ condemned: [], failed: [{ node: "alpha", at }] });
    expect(noTakeoverUnfenced({ ...obeyed, fencing: failure(3100) })).toHaveLength(1);
    expect(noTakeoverUnfenced({ ...obeyed, fencing: failure(500) })).toEqual([]); // before all this
  });
});
