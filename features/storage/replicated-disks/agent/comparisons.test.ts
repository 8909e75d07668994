import { expect, it } from "vitest";
import { isDue } from "@/features/storage/replicated-disks/agent/compare-command";
import { watchComparisons } from "@/features/storage/replicated-disks/agent/comparisons";
import { defaultSettings } from "@/features/storage/replicated-disks/compiler/edit-drbd-file";

it.each([
  [["VerifyS", "Established"], ["r0"]],
  [["VerifyT", "Established"], ["r0"]],
  [["VerifyS", "Off", "Established"], []],
  [["SyncSource", "Established"], []],
])("only a comparison that ran to its end counts: %j", async (states, expected) => {
  const ended: string[] = [];
  const read = watchComparisons(async (drbd) => void ended.push(drbd));
  for (const state of states) await read(`change peer-device name:r0 volume:0 replication:${state}`);
  expect(ended).toEqual(expected);
});

it.each([
  ["Primary", 7, null, true],
  ["Primary", 7, 6.9, true],
  ["Primary", 7, 5.9, false],
  ["Secondary", 7, null, false],
  ["Primary", null, null, false],
])(
  "on a %s, every %s days, last compared %s days ago, a comparison is due: %s",
  (role, compareEveryDays, ago, due) => {
    const now = Date.UTC(2026, 0, 1);
    const lastComparison = ago === null ? null : { at: now - ago * 86_400_000, differentKib: 0 };
    const setup = { device: "/dev/sdb", deviceBytes: 1, settings: { ...defaultSettings, compareEveryDays } };
    expect(
      isDue({ role, setup, details: { bytes: 1, progress: null, asynchronous: null, lastComparison } }, now),
    ).toBe(due);
  },
);
