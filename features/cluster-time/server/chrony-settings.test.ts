import { describe, expect, it } from "vitest";
import { applyEdit } from "@/compiler/editing/apply-edit";
import { triedDefinition } from "@/compiler/editing/testing/bad-edits";
import { chronySettings, timeDiffers } from "@/features/cluster-time/server/chrony-settings";
import { timeChanges } from "@/features/cluster-time/server/time-changes";
import { definitionSchema } from "@/protocol/definition";

const own = triedDefinition();
const keeping = (sources: string[]) => applyEdit(own, { type: "set-time", time: { sources } });
const linesOf = (settings: string | null, word: string) =>
  (settings ?? "").split("\n").filter((line) => line.startsWith(`${word} `));

describe("settings of chrony on a node", () => {
  it("are empty without a configured cluster time, also in older definitions", () => {
    const { time: _, ...stored } = own;
    expect(definitionSchema.parse(stored).time).toBeNull();
    expect(chronySettings(own, "alpha")).toBeNull();
    expect(chronySettings(keeping([]), "nowhere")).toBeNull();
  });

  it("prefer the common sources, with the other nodes as fallback, on the heartbeat's network first", () => {
    const settings = chronySettings(keeping(["ntp.example.net", "203.0.113.7"]), "alpha");
    expect(linesOf(settings, "server")).toEqual([
      "server ntp.example.net iburst prefer minpoll 4 maxpoll 6",
      "server 203.0.113.7 iburst prefer minpoll 4 maxpoll 6",
      "server 198.51.100.11 iburst minpoll 2 maxpoll 6",
      "server 192.0.2.11 iburst minpoll 2 maxpoll 6",
    ]);
  });

  it("allow queries by the other nodes only", () => {
    for (const [node, other] of [
      ["alpha", "1"],
      ["beta", "0"],
    ])
      expect(linesOf(chronySettings(keeping([]), node ?? ""), "allow")).toEqual([
        `allow 198.51.100.1${other}`,
        `allow 192.0.2.1${other}`,
      ]);
  });

  it("follow the networks: a new address changes the settings of the other nodes only", () => {
    const before = keeping([]);
    const moved = JSON.parse(JSON.stringify(before).replaceAll("198.51.100.10", "198.51.100.77"));
    expect(timeDiffers(before, moved, "alpha")).toBe(false);
    expect(timeDiffers(before, moved, "beta")).toBe(true);
    expect(timeDiffers(before, { ...before, name: "Renamed" }, "beta")).toBe(false);
  });

  it("are shown before they are written, directive by directive", () => {
    expect(timeChanges(own, own)).toEqual([]);
    const [first, second] = [keeping(["203.0.113.7"]), keeping(["203.0.113.8"])];
    expect(timeChanges(first, second)).toEqual(
      ["alpha", "beta"].map((node) => ({
        object: `chrony: ${node}`,
        element: "chrony.conf",
        what: "changed",
        field: "server",
        ours: expect.stringMatching(/^203\.0\.113\.7 iburst prefer .*, 198\.51\.100\.1/),
        theirs: expect.stringMatching(/^203\.0\.113\.8 iburst prefer .*, 198\.51\.100\.1/),
      })),
    );
    expect(new Set(timeChanges(own, first).map(({ what }) => what))).toEqual(new Set(["added"]));
    expect(new Set(timeChanges(first, own).map(({ what }) => what))).toEqual(new Set(["removed"]));
  });

  it("are removed completely", () => {
    expect(applyEdit(keeping(["ntp.example.net"]), { type: "set-time", time: null })).toEqual(own);
  });
});
