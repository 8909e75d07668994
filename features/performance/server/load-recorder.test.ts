import { expect, it } from "vitest";
import { LoadRecorder } from "@/features/performance/server/load-recorder";
import type { HostReport } from "@/protocol/host-report";
import { sampleHost } from "@/server/clusters/sample-reports";

const GIB = 1024 ** 3;
const traffic = { diskRead: 0, diskWritten: 0, received: 0, sent: 0 };
const report = (at: number, fileSystems: HostReport["fileSystems"] = []): HostReport => ({
  ...sampleHost(1),
  load: { at, cpuPercent: 1, memoryUsed: 1, memoryTotal: 2, ...traffic },
  fileSystems,
});

it("takes one sample a minute by the console's clock, whatever the agent's says", () => {
  const recorder = new LoadRecorder();
  const taken = [0, 1, 20, 56, 57, 112].filter((second) =>
    recorder.take("alpha", report(second * 3_600_000), second * 1000),
  );
  expect(taken).toEqual([0, 56, 112]);
});

it("finds the disk that fills among thousands of mounts, and keeps a hundred in a sample", () => {
  const recorder = new LoadRecorder();
  const mounts = Array.from({ length: 4000 }, (_, index) => ({
    mountPoint: `/mnt/${index}`,
    size: 100 * GIB,
    free: index % 2 ? GIB : 90 * GIB + index,
  }));
  for (let minute = 0; minute <= 20; minute++) {
    const filling = { mountPoint: "/srv", size: 100 * GIB, free: (40 - minute) * GIB };
    const sample = recorder.take("alpha", report(minute * 60_000, [...mounts, filling]), minute * 60_000);
    expect(sample?.fileSystems).toHaveLength(100);
  }
  expect(recorder.fillingOn("alpha")).toEqual(["/srv"]);
});

it("dates a late sample by its measurement, and keeps the next one", () => {
  const recorder = new LoadRecorder();
  const clock = { offsetMs: 7000, roundTripMs: 1 };
  expect(recorder.take("alpha", { ...report(7000), clock }, 30_000)?.at).toBe(0);
  expect(recorder.take("alpha", { ...report(67_000), clock }, 60_000)?.at).toBe(60_000);
  expect(recorder.take("alpha", { ...report(12_000), clock }, 61_000)).toBeNull();
});
