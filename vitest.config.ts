import { readFileSync, statfsSync } from "node:fs";
import { availableParallelism } from "node:os";
import { basename } from "node:path";
import { fileURLToPath } from "node:url";
import { defineConfig } from "vitest/config";
import { hostTestTimeouts, testFolders } from "./e2e/test-files.ts";

const folders = `{${testFolders.join(",")}}`;
const tests = `${folders}/**/*.test.{ts,tsx}`;
const replacing = `${folders}/**/*.mocks.test.ts`;

/** Many tests start a Postgres, which mostly waits for the disk. Its files are kept in memory where that is possible. */
function temporaryFolder(): { TMPDIR?: string } {
  if (process.platform !== "linux" || process.env.TMPDIR) return {};
  const mounts = readFileSync("/proc/mounts", "utf8").match(/ \/dev\/shm .*/g);
  if (!mounts || mounts.some((mount) => mount.includes("noexec"))) return {};
  const { bavail, bsize } = statfsSync("/dev/shm");
  return bavail * bsize > 4 * 1024 ** 3 ? { TMPDIR: "/dev/shm" } : {};
}

const withoutHosts = {
  env: { ...temporaryFolder(), FUZZ_SEED: process.env.FUZZ_SEED ?? "1" },
  setupFiles: ["e2e/seed-properties.ts"],
  // One more than cores, because many tests wait for Postgres or a timer.
  maxWorkers: availableParallelism() + 1,
  // What counts is whether something comes, not how soon on a machine that does other work beside.
  testTimeout: 30_000,
  hookTimeout: 30_000,
};

/** A file on real hosts needs root, a build and minutes. So it runs only if the command line has its whole name. */
const onHosts = Object.entries(hostTestTimeouts).flatMap(([kind, testTimeout]) => {
  const named = process.argv.filter((word) => word.endsWith(`.${kind}.test.ts`));
  if (named.length === 0) return [];
  const test = {
    name: kind,
    include: named.map((path) => `${folders}/**/${basename(path)}`),
    setupFiles: ["e2e/start-at-step.ts"],
    // Each file has its own lab. The kinds share these two workers, after the unit tests.
    maxWorkers: 2,
    sequence: { groupOrder: 1 },
    testTimeout,
    hookTimeout: 900_000, // the first run makes the hosts' Debian root
  };
  return { extends: true as const, test };
});

export default defineConfig({
  resolve: { alias: { "@": fileURLToPath(new URL(".", import.meta.url)) } },
  test: {
    environment: "node",
    projects: [
      {
        extends: true,
        test: {
          ...withoutHosts,
          name: "unit",
          include: [tests],
          exclude: [
            "**/node_modules/**",
            `**/*.{${Object.keys(hostTestTimeouts).join(",")}}.test.ts`,
            replacing,
          ],
          // Files share what they import: loading it for each took as long as half of the tests.
          isolate: false,
        },
      },
      // Files with `vi.mock` replace what the others share, so they are named so and load everything by themselves.
      { extends: true, test: { ...withoutHosts, name: "mocks", include: [replacing] } },
      ...onHosts,
    ],
  },
});
