import { enterPasswordIfAsked, expect, type Stand, type WebCluster } from "@/e2e/stand";
import { CLICKS, isServed, others, served, test } from "@/e2e/trio";
import type { LabHost } from "@/lab/lab";
import { changeDefinition } from "@/lab/stand/cluster-commands";
import { joinServers } from "@/lab/stand/join-servers";
import { until } from "@/lab/stand/until";
import { SwitchControl } from "@/lab/switch-control";

test("while fencing has no result, the warning names the time that Pacemaker waits", async ({
  signedIn: page,
  stand,
  trio,
  person,
}) => {
  test.setTimeout(300_000);
  const owner = await served(trio.address);
  const power = new SwitchControl(stand.lab);
  await power.behave({ delayMs: 30_000 });
  try {
    await stand.lab.host(owner).crash();
    await person.open(stand.console.url);
    await expect(person.item(`node-not-fenced:${owner}`)).toContainText("can take about 72 s", {
      timeout: 60_000,
    });
    await page.screenshot({ path: test.info().outputPath("fencing-attempt.png") });
    const logs = await Promise.all(
      others(owner).map((name) => stand.lab.host(name).run(["cat", "/var/log/pacemaker/pacemaker.log"])),
    );
    expect(logs.join()).toMatch(
      new RegExp(`Total timeout set to 72s? for peer's fencing targeting ${owner}`),
    );
  } finally {
    await power.behave({});
  }
  expect(await isServed(stand, trio, others(owner)[0])).not.toBe(owner);
});

test("the service hangs as it stops, on the node whose agent moves it", async ({
  signedIn: page,
  stand,
  trio,
  person,
}) => {
  test.setTimeout(300_000);
  const owner = await moveWeb(stand, trio, (await stand.client.state()).clusters[trio.id]?.seenBy ?? "");
  const host = stand.lab.host(owner);
  const [target] = others(owner);
  // A long timeout, as databases have: the cluster does not act on the hanging stop during this test.
  await changeDefinition(stand.client, trio.id, [
    { type: "set-timing", resource: "Web-Server", pendingTimeoutSeconds: 600 },
  ]);
  await hangAtStop(host);
  const moving = { type: "group.move", clusterId: trio.id, group: "Web", node: target } as const;
  const told: string[] = [];
  const move = stand.client
    .operate(moving, { seconds: 240, onStep: (step) => told.push(step) })
    .catch(String);
  await person.open(stand.console.url);
  await person.cure("group-stuck:Web", "fence", 90);
  const dialog = page.getByRole("dialog");
  await dialog.getByLabel(/^Why/).fill("nginx does not stop");
  await dialog.getByLabel(/^Type /).fill(owner);
  await person.click(dialog.getByRole("button", { name: "Restart Hard", exact: true }));
  await enterPasswordIfAsked(dialog, stand);
  // The hanging service answers until its node is off.
  const serving: string[] = [];
  await until(
    () => `another node serves it (so far ${serving.join(", then ")})`,
    90,
    async () => {
      const node = await served(trio.address);
      if (serving.at(-1) !== node) serving.push(node);
      return node !== owner;
    },
  );
  expect(await isServed(stand, trio, target), "the move goes where it was to go").toBe(target);
  person.hasClickedAtMost(CLICKS);
  const how = `${told.join("; ")}: ${JSON.stringify(await move)}`;
  const constraints = await stand.lab.host(target).run(["cibadmin", "--query", "--scope", "constraints"]);
  expect(constraints, how).not.toContain("cli-prefer");
});

test("the witness and a node are lost", async ({ stand, trio, person }) => {
  test.setTimeout(300_000);
  const witness = stand.lab.host("delta");
  const serverId = (await joinServers(stand.client, [witness])).get("delta") ?? "";
  await changeDefinition(stand.client, trio.id, [
    { type: "set-witness", witness: { serverId, address: witness.addresses.public } },
  ]);
  const [lost, left] = others(await served(trio.address));
  await witness.run(["systemctl", "stop", "corosync-qnetd"]);
  await stand.client.waitForState(
    "the witness is lost",
    30,
    ({ clusters }) => clusters[trio.id]?.witness?.state === "unreachable",
  );
  await stand.lab.host(lost).crash();
  await person.open(stand.console.url);
  await expect(person.item("witness-lost:trio")).toBeVisible({ timeout: 60_000 });
  await person.cure("quorum-lost:trio", "power-on");
  await isServed(stand, trio, left);
  person.hasClickedAtMost(CLICKS);
});

/** Makes the resource agent hang at `stop`, as it would with lost storage. */
async function hangAtStop(host: LabHost): Promise<void> {
  const agent = "/usr/lib/ocf/resource.d/heartbeat/nginx";
  const script = await host.run(["cat", agent]);
  const [first = "", ...rest] = script.split("\n");
  await host.writeFile(
    agent,
    [first, '[ "$1" = stop ] && [ -e /run/hangs ] && sleep 600', ...rest].join("\n"),
    0o755,
  );
  // /run is empty after the next boot.
  await host.writeFile("/run/hangs", "");
}

/** Returns the name of the node that then serves Web. */
async function moveWeb(stand: Stand, trio: WebCluster, node: string): Promise<string> {
  if ((await served(trio.address)) !== node)
    await stand.client.operate({ type: "group.move", clusterId: trio.id, group: "Web", node });
  return isServed(stand, trio, node);
}
