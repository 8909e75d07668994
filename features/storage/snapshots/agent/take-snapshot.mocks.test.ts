import { expect, it, vi } from "vitest";
import { takeSnapshot } from "@/features/storage/snapshots/agent/take-snapshot";
import { noSettings } from "@/features/storage/snapshots/protocol";

const database = vi.hoisted(() => ({ name: "Database", active: true }));
vi.mock("@/agent/pacemaker/live", () => ({ readCrmMon: async () => ({ resources: [database] }) }));
vi.mock("@/agent/disks/mounts", () => ({ requireMounted: async () => {} }));
vi.mock("@/agent/while-locked", () => ({ whileLocked: (_: string, work: () => unknown) => work() }));
vi.mock("@/features/storage/snapshots/agent/open-store", () => ({
  requireStore: async () => ({
    facts: { kind: "thin", freeBytes: 2 ** 30, usedPercent: 1, snapshots: [] },
    take: async (name: string) => name,
  }),
}));

it("a quiesce program that fails prevents a snapshot, unless the disk's services are stopped", async () => {
  const meta = { "understudy-take-snapshots": JSON.stringify({ ...noSettings, hook: "/usr/bin/false" }) };
  const take = (services: string[]) =>
    takeSnapshot({ mountPoint: "/dev", meta, services } as never, "transfer");
  await expect(take(["Database"])).rejects.toThrow(/false/);
  database.active = false;
  await expect(take([])).rejects.toThrow(/false/);
  expect(await take(["Database"])).toMatch(/^transfer-/);
});
