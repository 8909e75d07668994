import { test as base, expect, type Locator, type Page } from "@playwright/test";
import { loadPage } from "@/e2e/load-page";
import { type Watched, watchPage, watchStand } from "@/e2e/watch-stand";
import type { LabOptions } from "@/lab/open-lab";
import { clusterEvidence } from "@/lab/stand/cluster-evidence";
import { type ConsoleStand, makeWebCluster, openStand, type Stand, type WebCluster } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";

export type { Stand, WebCluster };

export const test = base.extend<
  { signedIn: Page; webCluster: WebCluster },
  {
    checksServices: boolean;
    standName: string;
    labOptions: LabOptions;
    watchedStand: Watched<Stand>;
    stand: Stand;
    madeWebCluster: WebCluster;
  }
>({
  /** Whether the console measures availability. Off, because its requests would mix with those that tests count. */
  checksServices: [false, { scope: "worker", option: true }],

  /** Files with the same name share a stand. A test that depends on the cluster's history chooses a name of its own. */
  standName: ["e2e", { scope: "worker", option: true }],

  labOptions: [{ servers: 4 }, { scope: "worker", option: true }],

  watchedStand: [
    async ({ browser, checksServices, standName, labOptions }, use) => {
      const name = `${standName}-${process.pid}`;
      await watchStand(
        browser,
        (provider) => openStand({ name, ...labOptions, provider, checksServices }),
        use,
      );
    },
    { scope: "worker", timeout: 600_000 },
  ],

  stand: [async ({ watchedStand }, use) => use(watchedStand.stand), { scope: "worker" }],

  /** A cluster "webpair" of alpha and bravo with the group Web; made once. */
  madeWebCluster: [
    async ({ stand }, use) => {
      await use(await makeWebCluster(stand, { name: "webpair", hosts: ["alpha", "bravo"] }));
    },
    { scope: "worker", timeout: 300_000 },
  ],

  /** The same, healthy when a test begins. */
  webCluster: async ({ stand, madeWebCluster }, use) => {
    await waitHealthy(stand, madeWebCluster);
    await use(madeWebCluster);
  },

  page: async ({ page, watchedStand }, use, testInfo) => {
    if (await watchPage(page, watchedStand, use, testInfo)) return;
    const body = await clusterEvidence(watchedStand.stand.lab);
    await testInfo.attach("cluster", { body, contentType: "text/plain" });
  },

  signedIn: async ({ page, stand }, use) => {
    await signIn(page, stand);
    await use(page);
  },
});
export { expect };

export async function submitSignIn(page: Page, name: string, password: string): Promise<void> {
  await page.getByLabel("User name").fill(name);
  await page.getByLabel("Password").fill(password);
  await page.getByRole("button", { name: "Sign in", exact: true }).click();
}

/** Signs in through the form, as a person does. */
export async function signIn(page: Page, stand: ConsoleStand): Promise<void> {
  await loadPage(page, `${stand.console.url}/`);
  await submitSignIn(page, "admin", stand.console.password);
  await expect(page.locator("[data-live=live]")).toBeAttached({ timeout: 30_000 });
}

/** Commits what is dangerous: the console asks for the password again, unless it was given a moment ago. */
export async function commitDangerous(dialog: Locator, name: string, stand: Stand): Promise<void> {
  await dialog.getByRole("button", { name, exact: true }).click();
  await enterPasswordIfAsked(dialog, stand);
}

export async function enterPasswordIfAsked(dialog: Locator, stand: Stand): Promise<void> {
  const again = dialog.getByLabel(/^Your password again/);
  await expect(again.or(dialog.locator("[data-operation]")).first()).toBeVisible();
  if (!(await again.isVisible())) return;
  await again.fill(stand.console.password);
  await again.press("Enter");
}

export const revisionOf = async (stand: Stand, { id }: WebCluster): Promise<number> =>
  (await stand.client.state()).clusters[id]?.revision ?? 0;

/** What was decided is as it was then: what a test changed is gone. */
export async function goBack(stand: Stand, cluster: WebCluster, revision: number): Promise<void> {
  await stand.client.operate({
    type: "configuration.revert",
    clusterId: cluster.id,
    revision,
    expectedRevision: await revisionOf(stand, cluster),
  });
}

/** Both nodes Up and Web online, by the console and by Pacemaker itself. */
export async function waitHealthy(stand: Stand, cluster: WebCluster): Promise<void> {
  await stand.client.waitForState("webpair healthy", 120, (state) => {
    const seen = state.clusters[cluster.id];
    const nodes = Object.values(seen?.nodes ?? {});
    return (
      nodes.length > 0 && nodes.every((node) => node.state === "up") && seen?.groups.Web?.state === "online"
    );
  });
  for (const name of ["alpha", "bravo"]) {
    await until(`both nodes are members, as ${name} has it`, 60, async () => {
      const { stdout } = await stand.lab.host(name).exec(["crm_node", "--list"]);
      return /alpha member/.test(stdout) && /bravo member/.test(stdout);
    });
  }
}

/**
 * Which node runs a resource, asked of Pacemaker on a host (crm_resource --locate). Nowhere is an answer only when
 * nothing is pending: while it is restarted after a failure it runs nowhere too.
 */
export async function locate(stand: Stand, askedOn: string, resource: string): Promise<string[]> {
  const host = stand.lab.host(askedOn);
  const ask = async () => {
    const output = await host.run(["crm_resource", "--resource", resource, "--locate"]);
    return [...output.matchAll(/is running on: (\S+)/g)].map((match) => match[1] ?? "");
  };
  const found = await ask();
  if (found.length > 0) return found;
  await host.run(["crm_resource", "--wait", "--timeout=30s"]);
  return ask();
}

/** The node of a pair that runs Web, and the other one. */
export async function webNodes(stand: Stand): Promise<[owner: string, other: string]> {
  const [owner = ""] = await locate(stand, "alpha", "Web-Server");
  return [owner, owner === "alpha" ? "bravo" : "alpha"];
}
