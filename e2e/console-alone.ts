import { test as base, type Page } from "@playwright/test";
import { openFleet } from "@/bench/scale/fleet";
import { readRecording } from "@/bench/scale/recording";
import { signIn } from "@/e2e/stand";
import { type Watched, watchPage, watchStand } from "@/e2e/watch-stand";
import { type ConsoleStand, openConsole } from "@/lab/stand/stand";
import type { ClusterState } from "@/protocol/console-state";

export { expect } from "@playwright/test";

/** For `*.screen.e2e.ts`: a console without hosts. */
export const test = base.extend<
  { signedIn: Page },
  { watchedStand: Watched<ConsoleStand>; stand: ConsoleStand; recorded: ClusterState }
>({
  watchedStand: [
    ({ browser }, use) => watchStand(browser, (provider) => openConsole("127.0.0.1", { provider }), use),
    { scope: "worker", timeout: 120_000 },
  ],

  stand: [({ watchedStand }, use) => use(watchedStand.stand), { scope: "worker" }],

  /** A healthy cluster with the group Web. Its agents repeat the reports of real ones, and refuse commands. */
  recorded: [
    async ({ stand: { console, client } }, use) => {
      const [cluster] = await openFleet(console, client, await readRecording(), 1);
      const isUp = ({ state }: { state: string }) => state === "up";
      await use(
        await client.waitForState("the cluster", 60, ({ clusters }) => Object.values(clusters).find(isUp)),
      );
      cluster?.close();
    },
    { scope: "worker", timeout: 120_000 },
  ],

  page: async ({ page, watchedStand }, use, testInfo) =>
    void (await watchPage(page, watchedStand, use, testInfo)),

  signedIn: async ({ page, stand }, use) => {
    await signIn(page, stand);
    await use(page);
  },
});
