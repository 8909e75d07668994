import { defineConfig } from "@playwright/test";

/** No retries: a flaky test is a bug. */
export default defineConfig({
  testDir: "..",
  testMatch: "{e2e,features}/**/*.e2e.ts",
  // Files with the same stand share its lab, so each test has the same predecessors in every run.
  workers: 1,
  fullyParallel: false,
  retries: 0,
  timeout: 180_000,
  expect: { timeout: 15_000 },
  outputDir: "../test-results/browser",
  reporter: "list",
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
