import { defineConfig } from "@playwright/test";

const firstHalf = "e2e/[a-g]*.e2e.ts";

/**
 * Browser tests against real hosts: one file per user task. Each worker has a console and hosts of its own. No retries: a
 * flaky test is a bug.
 */
export default defineConfig({
  testDir: "..",
  testMatch: "{e2e,features}/**/*.e2e.ts",
  workers: Number(process.env.UNDERSTUDY_BROWSER_WORKERS ?? 2),
  // Tests share their worker's stand. Fixed halves of about equal length give each test the same predecessors in every run.
  projects: [
    { name: "first", workers: 1, testMatch: firstHalf },
    { name: "second", workers: 1, testIgnore: firstHalf },
  ],
  fullyParallel: false,
  retries: 0,
  timeout: 180_000,
  expect: { timeout: 15_000 },
  outputDir: "../test-results",
  reporter: [["list"], ["./failure-reporter.ts"], ["json", { outputFile: "../test-results/e2e.json" }]],
  use: {
    browserName: "chromium",
    viewport: { width: 1440, height: 900 },
    locale: "en-GB",
    actionTimeout: 15_000,
    screenshot: "only-on-failure",
    // Spinners are drawn by the processors that the hosts run on.
    contextOptions: { reducedMotion: "reduce" },
    // A failure keeps the last screen and the browser's errors. `--trace on` records more, at a cost to the hosts.
    trace: "off",
    launchOptions: {
      executablePath: process.env.UNDERSTUDY_BROWSER ?? "/usr/bin/chromium-headless-shell",
      args: [
        "--no-sandbox",
        "--disable-dev-shm-usage",
        "--disable-gpu",
        "--disable-quic",
        "--disable-background-networking",
        "--disable-component-update",
        "--disable-sync",
      ],
    },
  },
});
