import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { factsIn } from "@/features/storage/snapshots/agent/lvm-report";

it("a thin pool is as full as the fuller of its data and metadata, and its inactive snapshots are usable", () => {
  expect(
    factsIn(readFileSync(new URL("recorded/lvs-thin.txt", import.meta.url), "utf8"), "data"),
  ).toMatchObject({
    kind: "thin",
    usedPercent: 11,
    snapshots: [{ at: Date.UTC(2026, 11, 25, 4, 23, 44), purpose: "manual", room: null, state: "usable" }],
  });
});
