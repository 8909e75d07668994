import { expect, it } from "vitest";
import { Reporter } from "@/agent/connection/reporter";
import type { HostReport } from "@/protocol/host-report";
import { sampleHost } from "@/server/clusters/sample-reports";

const space = (available: number, free: number) => ({
  memory: { total: 1000, available },
  fileSystems: [{ mountPoint: "/", size: 1000, free }],
});

/** How many reports follow the first one. */
function reportsFor(...changes: Partial<HostReport>[]): number {
  const first = { ...sampleHost(1), ...space(500, 500) };
  const reporter = new Reporter(() => {});
  for (const change of [{}, ...changes]) reporter.takeHost({ ...first, ...change });
  return reporter.sequence - 1;
}

it("does not report small changes of free memory and space, until they add up", () => {
  expect(reportsFor(space(470, 520))).toBe(0);
  expect(reportsFor(space(470, 500), space(440, 500))).toBe(1);
  expect(reportsFor(space(500, 480), space(500, 460))).toBe(1);
});

it.each<[string, Partial<HostReport>]>([
  ["a lost adapter", { interfaces: [] }],
  ["an unmounted file system", { fileSystems: [] }],
  ["a clock that was set", { clock: { offsetMs: 60_000, roundTripMs: 1 } }],
])("reports %s at once", (_, change) => {
  expect(reportsFor(change)).toBe(1);
});
