import { expect, it } from "vitest";
import { joinedParts, mergedParts } from "@/protocol/feature-list";

const clock = { tasks: { "clock.set": 1 }, packages: ["chrony"] } as const;
const disks = { tasks: { "disks.rescan": 2 } } as const;
const farms = { packages: ["haproxy", "nginx"] } as const;

it("collects a part in the order of the list, and skips features without it", () => {
  const packages: ("chrony" | "haproxy" | "nginx")[] = joinedParts([farms, disks, clock], "packages");
  expect(packages).toEqual(["haproxy", "nginx", "chrony"]);
  expect(Object.keys(mergedParts([farms, disks, clock], "tasks"))).toEqual(["disks.rescan", "clock.set"]);
});

it("does not compile while an entry is missing", () => {
  type Tasks = Record<"clock.set" | "disks.rescan", number>;
  const complete: Tasks = mergedParts([clock, disks, farms], "tasks");
  // @ts-expect-error: disks.rescan is missing
  const incomplete: Tasks = mergedParts([clock, farms], "tasks");
  expect(incomplete).not.toEqual(complete);
});

it("refuses an entry that two features define", () => {
  expect(() => mergedParts([clock, disks, clock], "tasks")).toThrow("Two features define clock.set.");
});
