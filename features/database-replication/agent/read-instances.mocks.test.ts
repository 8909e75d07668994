import { afterAll, beforeAll, beforeEach, expect, it, vi } from "vitest";
import { readInstances } from "@/features/database-replication/agent/read-instances";

const MAIN =
  "15  main    5432 online postgres /var/lib/postgresql/15/main    /var/log/postgresql/postgresql-15-main.log";
const LIBRARY =
  "15  library 5433 down   postgres /var/lib/postgresql/15/library /var/log/postgresql/postgresql-15-library.log";
const server = vi.hoisted(() => ({ folders: [] as string[], listed: [] as string[], listings: 0 }));

vi.mock("node:fs/promises", () => ({
  readdir: async (folder: string) => (folder === "/etc/postgresql" ? ["15"] : server.folders),
}));
vi.mock("@/agent/run-command", () => ({
  runCommand: async () => {
    server.listings++;
    return { stdout: server.listed.join("\n") };
  },
}));

beforeAll(() => void vi.useFakeTimers());
beforeEach(() => void Object.assign(server, { folders: ["main"], listed: [MAIN] }));
afterAll(() => void vi.useRealTimers());

/** The instances in the last of so many reports, which are 10 s apart. */
async function namesAfter(reports: number) {
  let names: string[] | undefined;
  for (let report = 0; report < reports; report++) {
    vi.advanceTimersByTime(10_000);
    names = (await readInstances())?.map(({ name }) => name);
  }
  return names;
}

it.each([1, 2, 5])(
  "a new instance is named soon after its creation, if that spans %i of the reports",
  async (reports) => {
    await namesAfter(60);
    server.folders = ["library", "main"];
    expect(await namesAfter(reports)).toEqual(["15/main"]);
    server.listed = [LIBRARY, MAIN];
    expect(await namesAfter(reports)).toEqual(["15/library", "15/main"]);
  },
);

it("an idle server lists its instances only every two minutes", async () => {
  await namesAfter(60);
  server.listings = 0;
  await namesAfter(60);
  expect(server.listings).toBe(5);
});
