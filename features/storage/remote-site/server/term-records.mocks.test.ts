import { expect, it, vi } from "vitest";
import { settingsOf } from "@/compiler/editing/disk-settings";
import type { FilesTerm } from "@/features/storage/remote-site/protocol";
import { Site } from "@/features/storage/remote-site/server/site";
import { termRecords } from "@/features/storage/remote-site/server/term-records";

vi.mock("@/compiler/editing/disk-settings");
vi.mock("@/features/storage/remote-site/server/site", () => ({ Site: { find: vi.fn() } }));

const disk = { resource: "Files" } as never;
const linkAs = (role: string | null) => vi.mocked(settingsOf).mockReturnValue(role && { role });

/** Returns the disk's term after a rollback to a snapshot with `restored`. */
async function termAfter(before: FilesTerm | "unmounted", restored: FilesTerm | null) {
  linkAs("active");
  let files: FilesTerm | "unmounted" | null = before;
  let isSeenMounted = false;
  vi.mocked(Site.find).mockResolvedValue({
    readTerm: async () => (files === "unmounted" ? Promise.reject(new Error("not mounted")) : files),
    awaitDisk: async () => (isSeenMounted = true),
    async writeTerm(term: FilesTerm) {
      if (isSeenMounted) files = term;
    },
  } as never);
  const run = { once: (_: string, work: () => unknown) => work() };
  const restore = await termRecords.save(run as never, {} as never, "cluster", disk);
  files = restored;
  await restore();
  return files;
}

it("a standby's disk is not rolled back, because a takeover would then serve its old files (L7)", () => {
  linkAs("standby");
  expect(() => termRecords.requireAllowed(disk)).toThrow(/standby/);
  for (const role of ["active", null]) {
    linkAs(role);
    expect(() => termRecords.requireAllowed(disk)).not.toThrow();
  }
});

it("the active site keeps its term after a rollback to before a switch or before the link (L7)", async () => {
  const now = { term: 3, role: "active" } as const;
  for (const restored of [{ term: 1, role: "active" }, { term: 1, role: "standby" }, null] as const)
    expect(await termAfter(now, restored)).toEqual(now);
});

it("a disk that cannot be mounted can still be rolled back", async () => {
  const restored = { term: 1, role: "active" } as const;
  expect(await termAfter("unmounted", restored)).toEqual(restored);
});
