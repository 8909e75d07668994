import { readFileSync, statfsSync } from "node:fs";
import { availableParallelism } from "node:os";
import { fileURLToPath } from "node:url";
import { defineConfig } from "vitest/config";

const folders = "{protocol,compiler,agent,server,cli,components,features,lab,e2e,released}";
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

/** Unit and property tests: everything that needs neither hosts nor a browser. */
export default defineConfig({
  resolve: { alias: { "@": fileURLToPath(new URL(".", import.meta.url)) } },
  test: {
    environment: "node",
    env: { ...temporaryFolder(), FUZZ_SEED: process.env.FUZZ_SEED ?? "1" },
    setupFiles: ["e2e/seed-properties.ts"],
    // One more than cores, because many tests wait for Postgres or a timer.
    maxWorkers: availableParallelism() + 1,
    // What counts is whether something comes, not how soon on a machine that does other work beside.
    testTimeout: 30_000,
    projects: [
      {
        extends: true,
        test: {
          name: "unit",
          include: [tests],
          // Those that need real hosts run by configurations of their own.
          exclude: ["**/node_modules/**", "**/*.{lab,uml,hosts,found}.test.ts", replacing],
          // Files share what they import: loading it for each took as long as half of the tests.
          isolate: false,
        },
      },
      // Files with `vi.mock` replace what the others share, so they are named so and load everything by themselves.
      { extends: true, test: { name: "mocks", include: [replacing] } },
    ],
  },
});
