import { expect, test } from "vitest";
import type { TaskContext } from "@/agent/tasks/task-context";
import { setClockOf } from "@/features/cluster-time/agent/time-tasks";
import type { HostTime } from "@/features/cluster-time/protocol";

const context = { signal: new AbortController().signal } as TaskContext;
const chrony = {
  source: "203.0.113.7",
  stratum: 3,
  lastOffsetMs: 0,
  rootDispersionMs: 1,
  correctingMs: 0,
  steers: true,
  sources: [],
};
const right: HostTime = { service: "chrony", synchronised: true, chrony, settings: null };

/** A server whose clock is wrong by `wrongMs`, which chrony learns in a burst; with `steps` it then sets the clock itself. */
function serverWith(time: HostTime, { wrongMs = 0, steps = false } = {}) {
  const done: string[] = [];
  let [offsetMs, correctingMs] = [0, 0];
  const setClock = setClockOf({
    readTime: async () => ({ ...time, chrony: time.chrony && { ...time.chrony, correctingMs } }),
    offsetMs: () => offsetMs,
    async chronyc(command) {
      done.push(`${command}`);
      if (command === "burst" && !steps) correctingMs = Math.abs(wrongMs);
      else offsetMs = -wrongMs;
    },
  });
  return { done, setClock: () => setClock({}, context), offsetMs: () => offsetMs };
}

test("a wrong clock is measured and then set in one step, also if chrony had not noticed it", async () => {
  const { done, setClock, offsetMs } = serverWith(right, { wrongMs: 4200 });
  await setClock();
  expect([done, offsetMs()]).toEqual([["burst", "makestep"], -4200]);
});

test("nothing is left to do where chrony sets the clock itself as soon as it measures", async () => {
  const { done, setClock, offsetMs } = serverWith(right, { wrongMs: -4200, steps: true });
  await setClock();
  expect([done, offsetMs()]).toEqual([["burst"], 4200]);
});

test("a clock is left alone where chrony does not run, may not set it or does not know the time", async () => {
  const refused: [string, HostTime][] = [
    ["time.no-chrony", { ...right, service: "systemd-timesyncd", chrony: null }],
    ["time.not-allowed", { ...right, chrony: { ...chrony, steers: false } }],
    ["time.no-source", { ...right, synchronised: false }],
    ["time.no-source", { ...right, chrony: { ...chrony, source: null } }],
  ];
  for (const [code, time] of refused) {
    const { done, setClock } = serverWith(time, { wrongMs: 4200 });
    await expect(setClock()).rejects.toMatchObject({ problem: { code } });
    expect(done).toEqual([]);
  }
});
