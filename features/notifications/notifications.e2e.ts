import { seen } from "@/e2e/seen";
import { expect, type Stand, test, type WebCluster, waitHealthy, webNodes } from "@/e2e/stand";
import { MailReceiver, mailTarget } from "@/features/notifications/testing/mail-receiver";
import { webhookChannel } from "@/features/notifications/testing/webhook-channel";
import { HttpReceiver } from "@/lab/stand/http-receiver";
import { until } from "@/lab/stand/until";
import { servedBy } from "@/lab/stand/web-page";

// A node that other tests crashed in the last ten minutes counts as flapping, and its next crash is not reported.
test.use({ standName: "notify" });

let service: HttpReceiver;
let mails: MailReceiver;
test.beforeAll(async () => {
  service = await HttpReceiver.start();
  mails = await MailReceiver.start({ disabledCommands: ["STARTTLS", "AUTH"] });
});
test.afterAll(async () => {
  await service.close();
  await mails.close();
});

test("a failover is one message and its recovery another, by e-mail and webhook, also when the console was off", async ({
  signedIn: page,
  stand,
  webCluster,
}) => {
  test.setTimeout(600_000);
  await addChannels(stand);
  service.received.splice(0);
  mails.received.splice(0);

  const crashed = Date.now();
  const { lost } = await crashOwner(stand, webCluster);
  await told(1);
  console.log(`told ${((Date.now() - crashed) / 1000).toFixed(1)} s after the crash: ${titles()[0]}`);
  expect(titles()[0]).toMatch(/^\[webpair\] .*Web/);
  await waitHealthy(stand, webCluster);
  await told(2);
  expect(titles()[1]).toMatch(new RegExp(`${lost} is back|Web works again`));

  // Before the console ends: it knows the nodes' clocks only to within a round trip.
  const off = Date.now();
  await stand.console.stop();
  const second = await crashOwner(stand, webCluster);
  await stand.console.start();
  const on = Date.now();
  await waitHealthy(stand, webCluster);
  await told(4);
  const healthy = Date.now();
  expect(titles()[2]).toMatch(
    new RegExp(`^\\[webpair\\] ${second.lost} failed\\. Web moved to ${second.other}`),
  );
  const { at } = JSON.parse(service.received[2]?.body ?? "");
  expect(at).toBeGreaterThan(off);
  expect(at).toBeLessThan(on);
  expect(titles()[3]).toContain(`${second.lost} is back`);

  // Nothing more follows: what was restarted is at rest, and an outbox would have tried again by now.
  await until("a quiet while", 30, async () => Date.now() - healthy > 15_000);
  expect(titles()).toHaveLength(4);
  expect(subjects()).toEqual(titles());
  await page.goto(`${stand.console.url}/notifications`);
  await expect(page.locator("[data-delivery=sent]")).toHaveCount(8);
  await seen(page, "notifications-sent");
});

const titles = (): string[] => service.received.map(({ body }) => JSON.parse(body).title);
const subjects = () =>
  mails.received.map(({ source }) => /^Subject: (.*(\r\n[ \t].*)*)/m.exec(source)?.[1]?.replace(/\r\n/g, ""));

/** So many messages came, to each receiver. */
const told = (count: number) =>
  until(
    () => `${count} messages, but came: ${titles().join(" | ")}`,
    150,
    async () => service.received.length >= count && mails.received.length >= count,
  );

async function crashOwner(stand: Stand, cluster: WebCluster) {
  const [lost, other] = await webNodes(stand);
  await stand.lab.host(lost).crash();
  await servedBy(cluster.address, other);
  return { lost, other };
}

async function addChannels({ client }: Stand): Promise<void> {
  const pager = webhookChannel(service.url, { kinds: ["service-down", "failover", "recovered"] });
  const mail = { ...pager, name: "Mail", target: mailTarget(mails.port) };
  for (const body of [mail, pager]) await client.call("createNotificationChannel", { body });
}
