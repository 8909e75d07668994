import fc from "fast-check";
import { expect, test } from "vitest";
import type { FenceTest } from "@/protocol/fencing";
import { delayOfMilliseconds, hastyDevices, headStartNeeded } from "@/protocol/head-start";

const tested = (...times: (number | null)[]): FenceTest => ({
  at: 1,
  by: "admin",
  answers: times.map((tookMs) => ({
    from: "alpha",
    target: "bravo",
    power: tookMs === null ? null : "on",
    text: "",
    tookMs,
  })),
});
const cluster = (seconds: number, tookMs: number, change: object = {}) => ({
  nodes: { alpha: {}, bravo: {} },
  witness: null,
  fencing: {
    devices: {
      power: {
        name: "power",
        delay: { node: "alpha", seconds },
        test: { ...tested(tookMs), current: true },
        ...change,
      },
    },
  },
});

test("two seconds are enough for a device that answers in 0.9 s, as Pacemaker may decide a second later", () => {
  expect(headStartNeeded(tested(300, 900))).toBe(2);
  expect(headStartNeeded(tested(300, 901))).toBe(3);
  expect(headStartNeeded(tested(1400))).toBe(3);
});

test("a delay in milliseconds is too short only if it does not cover the device and Pacemaker's second", () => {
  const delay = delayOfMilliseconds("alpha", 1300);
  expect(hastyDevices(cluster(2, 200, { delay }))).toEqual([]);
  expect(hastyDevices(cluster(2, 201, { delay }))).toEqual([
    { name: "power", node: "alpha", seconds: 1.3, needed: 1.4 },
  ]);
});

test("what was never timed asks for nothing", () => {
  for (const test of [tested(), tested(null)]) expect(headStartNeeded(test)).toBeNull();
});

test("a head start that is said to be enough is longer than any answer took", () => {
  fc.assert(
    fc.property(
      fc.array(fc.nat(60_000), { minLength: 1 }),
      fc.integer({ min: 1, max: 90 }),
      (times, seconds) => {
        const slowest = Math.max(...times);
        const [hasty] = hastyDevices(cluster(seconds, slowest));
        if (hasty) expect(hasty.needed).toBeGreaterThan(seconds);
        else expect(seconds * 1000).toBeGreaterThan(slowest);
      },
    ),
  );
});

test("only two nodes without a witness get the notice, and only if the time is known", () => {
  expect(hastyDevices(cluster(2, 3000))).toEqual([{ name: "power", node: "alpha", seconds: 2, needed: 5 }]);
  expect(hastyDevices({ ...cluster(2, 3000), nodes: { alpha: {}, bravo: {}, charlie: {} } })).toEqual([]);
  expect(hastyDevices({ ...cluster(2, 3000), witness: {} })).toEqual([]);
  expect(hastyDevices(cluster(2, 3000, { delay: null }))).toEqual([]);
  expect(hastyDevices(cluster(2, 3000, { test: null }))).toEqual([]);
  expect(hastyDevices(cluster(2, 3000, { test: { ...tested(3000), current: false } }))).toEqual([]);
});
