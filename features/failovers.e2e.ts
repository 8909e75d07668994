// Long test: it makes a database, a folder and a farm, and waits for their recovery after each failure.
import { connect } from "node:net";
import type { Page } from "@playwright/test";
import { Person } from "@/e2e/person";
import { seen } from "@/e2e/seen";
import { commitDangerous, expect, locate, type Stand, test } from "@/e2e/stand";
import { DatabaseClient } from "@/features/database-replication/testing/database-client";
import { HttpReceiver } from "@/features/notifications/testing/http-receiver";
import { makeThreeApplications, threeAddresses } from "@/lab/stand/three-applications";
import { until } from "@/lab/stand/until";

test.use({ standName: "failovers", checksServices: true });
test.describe.configure({ mode: "serial", timeout: 600_000 });

const SLOW = { timeout: 120_000 };
/** The lab's machine causes these by itself when it is busy or full. */
const OF_THE_LAB = ["timing-unfit", "fence-delay-short", "fence-device-untested", "disk-filling"];

let clusterId: string;
let shop: DatabaseClient;
let receiver: HttpReceiver;

test.beforeAll(async ({ stand }) => {
  test.setTimeout(900_000);
  receiver = await HttpReceiver.start();
  shop = new DatabaseClient("postgresql", "Shop", threeAddresses(stand).Shop, "", stand.lab.host("alpha"));
  clusterId = await makeThreeApplications(stand, "pair", () => shop.seed(stand.lab.host("alpha")));
  await stand.client.call("createNotificationChannel", {
    body: {
      name: "Pager",
      enabled: true,
      rule: {
        clusters: null,
        level: "at-risk",
        kinds: ["service-down", "failover", "recovered"],
        quietHours: null,
        timeZone: "UTC",
        language: "en",
      },
      target: {
        kind: "webhook",
        settings: {},
        secrets: { url: receiver.url, signingSecret: "x".repeat(20) },
      },
    },
  });
});
test.afterAll(() => receiver?.close());
test.beforeEach(async ({ stand }) => {
  await isProtected(stand);
  receiver.received.splice(0);
});

test("a cut replication cable is one row, which names the database and leads to the network", async ({
  signedIn: page,
  stand,
}) => {
  const standby = stand.lab.host(otherThan(await primaryOf(stand)));
  await standby.unplug("private");
  await expect(rows(page)).toHaveText(
    [/The network private does not connect all nodes.*At risk for this reason: Shop/],
    SLOW,
  );
  await expect(rows(page).getByRole("button").first()).toHaveText("Show private");
  await seen(page, "cable-cut");
  await standby.plug("private");
  await expect(rows(page)).toHaveCount(0, SLOW);
});

test("a crash is one row and one message, with the outage that a client had", async ({
  signedIn: page,
  stand,
}) => {
  const lost = stand.lab.host(await primaryOf(stand));
  const client = watchOutage(shop.address, 5432);
  await until("the client connects", 30, async () => client.hasConnected());
  // Fencing restarts the node. Without the cluster service it stays down.
  await lost.run(["systemctl", "disable", "pacemaker", "corosync"]);
  await lost.crash();

  await test.step("the failover has steps and no buttons", async () => {
    await expect(rows(page)).toHaveText(
      [new RegExp(`${lost.name} failed. The cluster is failing over.*Shop`)],
      SLOW,
    );
    await page.screenshot({ path: test.info().outputPath("failing-over.png") });
    await expect(page.locator("[data-attention^=failing-over] button")).toHaveCount(0);
  });

  await test.step("the message names the node, the new owner and the outage, and not the farm", async () => {
    const [title = ""] = await titles(1);
    const measuredMs = client.end();
    expect(title).toContain(`[pair] ${lost.name} failed.`);
    expect(JSON.stringify(receiver.received)).not.toMatch(/Site|Replicas/);
    const seconds = new RegExp(`Shop moved to ${otherThan(lost.name)} and was down for ([\\d.]+) s`).exec(
      title,
    )?.[1];
    expect(Math.abs(Number(seconds) * 1000 - measuredMs), `${title} ${measuredMs} ms`).toBeLessThanOrEqual(
      Math.max(1000, measuredMs / 10),
    );
  });

  await test.step("the lost node is one row, whose first button brings it back", async () => {
    await expect(rows(page)).toHaveText(
      [new RegExp(`${lost.name} is down.*At risk for this reason: .*Shop`)],
      SLOW,
    );
    await rows(page).locator("summary").click();
    await seen(page, "node-down");
    const cure = rows(page).getByRole("button").first();
    await expect(cure).toHaveText(`Start Cluster Service on ${lost.name}`, SLOW);
    await cure.click();
    await isProtected(stand);
    await lost.run(["systemctl", "enable", "pacemaker", "corosync"]);
    expect(await titles(2)).toEqual([expect.any(String), expect.stringContaining(`${lost.name} is back`)]);
  });
});

test("a power cut stays one row and one message until the node with the newest data is back", async ({
  signedIn: page,
  stand,
}) => {
  const person = new Person(page);
  const newest = stand.lab.host(await primaryOf(stand));
  const stale = stand.lab.host(otherThan(newest.name));
  await stale.run(["systemctl", "stop", "pacemaker"], { timeoutMs: 120_000 });
  await stand.client.waitForState("the primary is alone", 120, ({ clusters }) =>
    clusters[clusterId]?.databases.some(({ state }) => state === "alone"),
  );
  await Promise.all([newest.crash(), stale.crash()]);

  await test.step("nothing answers: the row and the tab are red", async () => {
    await expect(rows(page)).toHaveText([/pair may be without power or network/], SLOW);
    await expect(rows(page)).toHaveAttribute("data-level", "down");
    await expect(page.locator("link[rel=icon]")).toHaveAttribute("href", "/icon-outage.svg");
    await seenInEveryLook(page, stand, "no-power");
    await rows(page).getByRole("button").first().click();
    await expect(page.getByRole("dialog")).toContainText("After a power cut");
    await page.keyboard.press("Escape");
    await titles(1);
  });

  await test.step("only the stale node is back: the row waits for the other one", async () => {
    await stale.start();
    await stale.booted();
    await expect(rows(page)).toHaveText([new RegExp(`pair waits for ${newest.name}`)], SLOW);
    await person.cure("quorum-lost:pair", "confirm-off");
    const dialog = page.getByRole("dialog");
    await dialog.getByLabel(/^How you know/).fill("It has no power");
    await dialog.getByLabel(/^Type /).fill(newest.name);
    await commitDangerous(dialog, "Confirm That It Is Off", stand);
    await expect(dialog.locator("[data-operation=succeeded]")).toBeVisible(SLOW);
    await page.keyboard.press("Escape");
    await expect(rows(page)).toHaveText([new RegExp(`Shop.*${newest.name}`)], SLOW);
    await seenInEveryLook(page, stand, "stale-node");
    expect(await titles(1)).toHaveLength(1);
  });

  await test.step("its first button ends the outage", async () => {
    const cure = rows(page).getByRole("button").first();
    await expect(cure).toHaveText(`Switch On ${newest.name}`);
    await cure.click();
    await isProtected(stand);
    expect(await titles(2)).toEqual([
      expect.stringContaining("may be without power"),
      expect.stringContaining("Shop works again"),
    ]);
    await expect(page.locator("link[rel=icon]")).toHaveAttribute("href", "/icon.svg");
  });
});

/** The rows about problems, without notices. */
const rows = (page: Page) =>
  page.locator(
    `[data-attention]:not([data-level=notice])${OF_THE_LAB.map((kind) => `:not([data-attention^=${kind}])`).join("")}`,
  );

const otherThan = (node: string) => (node === "alpha" ? "bravo" : "alpha");
const primaryOf = async (stand: Stand) => (await locate(stand, "alpha", "Shop"))[0] ?? "";

const isProtected = (stand: Stand) =>
  stand.client.waitForState("every application is protected", 240, ({ clusters }) => {
    const cluster = clusters[clusterId];
    const isCalm = cluster?.attention.every(
      ({ level, kind }) => level === "notice" || OF_THE_LAB.includes(kind),
    );
    return isCalm && cluster?.state === "up" && cluster.databases.every(({ state }) => state === "protected");
  });

async function titles(count: number): Promise<string[]> {
  const all = () => receiver.received.map(({ body }) => JSON.parse(body).title as string);
  await until(
    () => `${count} messages, but came: ${all().join(" | ")}`,
    150,
    async () => all().length >= count,
  );
  console.log(all().join("\n"));
  return all();
}

/** Connects ten times a second. `end` returns the longest time without a connection. */
function watchOutage(host: string, port: number) {
  const connectedAt: number[] = [];
  const timer = setInterval(() => {
    const socket = connect({ host, port, timeout: 500 }, () => {
      connectedAt.push(performance.now());
      socket.destroy();
    });
    socket.on("timeout", () => socket.destroy()).on("error", () => {});
  }, 100).unref();
  return {
    hasConnected: () => connectedAt.length > 0,
    end() {
      clearInterval(timer);
      return Math.max(...connectedAt.slice(1).map((at, index) => at - (connectedAt[index] ?? at)));
    },
  };
}

async function seenInEveryLook(page: Page, { console: { url } }: Stand, name: string): Promise<void> {
  const looks = [
    { language: "zh", colorScheme: "dark", width: 390 },
    { language: "zh", colorScheme: "light", width: 1440 },
    { language: "en", colorScheme: "dark", width: 390 },
    { language: "en", colorScheme: "light", width: 1440 },
  ] as const;
  for (const { language, colorScheme, width } of looks) {
    await page.context().addCookies([{ name: "understudy-language", value: language, url }]);
    await page.emulateMedia({ colorScheme });
    await page.setViewportSize({ width, height: 900 });
    await page.goto(url);
    await expect(rows(page)).toHaveCount(1);
    await seen(page, `${name}-${language}-${colorScheme}-${width}`);
  }
}
