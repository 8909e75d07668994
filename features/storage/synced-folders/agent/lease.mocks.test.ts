import { expect, it, vi } from "vitest";
import { temporaryFolder } from "@/agent/testing/files";
import { expiredSince, hasLease, Lease } from "@/features/storage/synced-folders/agent/lease";

const clock = vi.hoisted(() => ({ seconds: 0 }));
vi.mock("node:os", async (original) => ({ ...(await original<object>()), uptime: () => clock.seconds }));
vi.mock("@/features/storage/synced-folders/agent/places", () => ({
  placesOf: (leases: string) => ({ leases }),
}));

it.each([
  ["an orderly restart", true, 600],
  ["a crash", false, 30],
])("after %s, rounds that complete none keep the standby current (%s) for %i s", (_, isOrderly, seconds) => {
  const id = temporaryFolder();
  clock.seconds = 0;
  expect(hasLease(id, "bravo")).toBe(false);
  const first = new Lease(id, "bravo", 0);
  if (isOrderly) first.handOver();
  const second = new Lease(id, "bravo", 0);
  for (; clock.seconds < 1000 && expiredSince(id, "bravo") === null; clock.seconds += 5) second.prolong();
  expect(clock.seconds).toBe(seconds + 5);
});
