import { type ChildProcess, fork } from "node:child_process";
import { once } from "node:events";
import { type Browser, chromium, type Page } from "@playwright/test";
import { writeReport } from "@/bench/report";
import { firstRouteScripts } from "@/bench/ui/first-route";
import { CLUSTER_ID, resourceName } from "@/bench/ui/many-resources";
import { notedIn, scrollingFrames, untilPainted, watchPaints } from "@/bench/ui/painted";
import type { FromStandIn, ToStandIn } from "@/bench/ui/stand-in-console";
import playwrightConfig from "@/e2e/playwright.config";

/** The figures of one list; all but `heapMB` in ms, medians of `rounds`. */
const figures = [
  "firstShownMs",
  "snapshotToPaintedMs",
  "keyToPaintedMs",
  "sortToPaintedMs",
  "patchToPaintedMs",
  "scrollFrameP95Ms",
  "heapMB",
] as const;
type Figures = Record<(typeof figures)[number], number>;

/** What 10,000 resources may cost, in the baseline's own measure: 100 resources in the same run. */
const budgets: Figures = {
  firstShownMs: 3,
  snapshotToPaintedMs: 4,
  keyToPaintedMs: 3,
  sortToPaintedMs: 3,
  patchToPaintedMs: 3,
  scrollFrameP95Ms: 2,
  heapMB: 4,
};
/** Of the page that everybody loads first, sign-in. React and Next alone are 132 KB of it. */
const FIRST_ROUTE_BUDGET_KB = 150;
const rounds = Number(process.env.ROUNDS ?? 7);

/** `npm run bench -- ui`: the built screens in Chromium over 10,000 generated resources, against 100. */
export async function benchUi(): Promise<void> {
  const { launchOptions, viewport } = playwrightConfig.use ?? {};
  const browser = await chromium.launch(launchOptions);
  const measure = (resources: number, groups: number) =>
    withStandIn(resources, groups, async (standIn, url) => {
      const page = await browser.newPage({ viewport, locale: "en-GB" });
      await watchPaints(page);
      const measured = await measureList(page, standIn, url, resources);
      await page.close();
      return measured;
    });
  try {
    const scripts = await withStandIn(100, 5, async (_standIn, url) => ({
      signIn: await measureScripts(browser, `${url}/sign-in`),
      dashboard: await measureScripts(browser, url),
    }));
    const baseline = await measure(100, 5);
    const large = await measure(10_000, 500);
    const ratio = Object.fromEntries(
      figures.map((figure) => [figure, Number((large[figure] / baseline[figure]).toFixed(2))]),
    ) as Figures;
    const over = figures.filter((figure) => ratio[figure] > budgets[figure]);
    const report = {
      data: "generated; 10,000 resources in 500 groups against 100 in 5",
      rounds,
      scriptsKB: {
        signIn: Math.round(scripts.signIn / 1024),
        dashboard: Math.round(scripts.dashboard / 1024),
        budgetOfSignIn: FIRST_ROUTE_BUDGET_KB,
      },
      baseline,
      large,
      ratio,
      budgets,
      over,
    };
    await writeReport("bench-ui", report);
    console.table(
      Object.fromEntries(
        figures.map((figure) => [
          figure,
          {
            "100": baseline[figure],
            "10,000": large[figure],
            ratio: ratio[figure],
            budget: budgets[figure],
          },
        ]),
      ),
    );
    console.log(
      `JavaScript, gzipped: sign-in ${report.scriptsKB.signIn} KB (budget ${FIRST_ROUTE_BUDGET_KB}), dashboard with all that it fetches ${report.scriptsKB.dashboard} KB`,
    );
    if (report.scriptsKB.signIn > FIRST_ROUTE_BUDGET_KB)
      throw new Error("sign-in brings too much JavaScript");
    if (over.length > 0) throw new Error(`over budget: ${over.join(", ")}`);
  } finally {
    await browser.close();
  }
}

async function measureScripts(browser: Browser, url: string): Promise<number> {
  const page = await browser.newPage();
  const bytes = await firstRouteScripts(page, url);
  await page.close();
  return bytes;
}

async function measureList(
  page: Page,
  standIn: ChildProcess,
  url: string,
  resources: number,
): Promise<Figures> {
  const shown: number[] = [];
  const painted: number[] = [];
  for (let round = 0; round < rounds; round++) {
    await page.goto(`${url}/clusters/${CLUSTER_ID}/resources`);
    await page.locator("[data-row]").first().waitFor();
    await page.waitForTimeout(300);
    const { firstRowAt, snapshotAt } = await notedIn(page);
    shown.push(firstRowAt);
    painted.push(firstRowAt - snapshotAt);
  }
  const filter = page.locator("main input").first();
  const keys: number[] = [];
  const sorts: number[] = [];
  const patches: number[] = [];
  for (let round = 0; round < rounds; round++) {
    await filter.focus();
    // Ten names begin with it, of 100 as of 10,000; before the key, a hundred do.
    await filter.fill("resource-000");
    const rows = Math.min(resources, 100);
    keys.push(await untilPainted(page, "inputAt", { rows: 10 }, () => page.keyboard.press("4")));
    await untilPainted(page, "inputAt", { rows }, () => page.keyboard.press("Backspace"));
    await filter.fill("");
    const header = page.getByRole("columnheader", { name: "Name" }).getByRole("button");
    const last = resourceName(resources - 1);
    sorts.push(await untilPainted(page, "inputAt", { first: last }, () => header.click()));
    await untilPainted(page, "inputAt", { first: resourceName(0) }, () => header.click());
    for (const [state, text] of [
      ["failed", "Failed"],
      ["online", "Online"],
    ] as const) {
      const row = resourceName(3);
      patches.push(
        await untilPainted(page, "patchAt", { row, text }, async () => {
          standIn.send({ patchResource: row, state } satisfies ToStandIn);
        }),
      );
    }
  }
  const frames = await scrollingFrames(page);
  return {
    firstShownMs: median(shown),
    snapshotToPaintedMs: median(painted),
    keyToPaintedMs: median(keys),
    sortToPaintedMs: median(sorts),
    patchToPaintedMs: median(patches),
    scrollFrameP95Ms: at(frames, 0.95),
    heapMB: await heapOf(page),
  };
}

async function heapOf(page: Page): Promise<number> {
  const session = await page.context().newCDPSession(page);
  await session.send("HeapProfiler.collectGarbage");
  const { usedSize } = await session.send("Runtime.getHeapUsage");
  return Number((usedSize / 1024 / 1024).toFixed(1));
}

async function withStandIn<T>(
  resources: number,
  groups: number,
  use: (standIn: ChildProcess, url: string) => Promise<T>,
): Promise<T> {
  const standIn = fork("bench/ui/stand-in-console.ts", [String(resources), String(groups)], {
    execArgv: ["--import", "tsx"],
    env: { ...process.env, NODE_ENV: "production", NEXT_TELEMETRY_DISABLED: "1" },
  });
  try {
    const [{ listening }] = (await once(standIn, "message")) as [FromStandIn];
    return await use(standIn, `http://127.0.0.1:${listening}`);
  } finally {
    standIn.disconnect();
    await once(standIn, "exit");
  }
}

function at(values: number[], share: number): number {
  const sorted = [...values].sort((a, b) => a - b);
  return Number((sorted[Math.floor((sorted.length - 1) * share)] ?? Number.NaN).toFixed(1));
}
const median = (values: number[]) => at(values, 0.5);
