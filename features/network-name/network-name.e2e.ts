import { chooseFenceAgent } from "@/e2e/choose-fence-agent";
import { seenInEveryLook } from "@/e2e/every-look";
import { chooseCommand } from "@/e2e/menus";
import { operationSucceeds } from "@/e2e/operation-succeeds";
import { seen } from "@/e2e/seen";
import { expect, test } from "@/e2e/stand";
import { whileConsoleHangs } from "@/e2e/while-console-hangs";
import { makeKeytab } from "@/features/network-name/testing/dns-servers";
import { type NameScene, openNameScene } from "@/features/network-name/testing/name-scene";
import { changeDefinition, evictNode } from "@/lab/stand/cluster-commands";
import { joinServers } from "@/lab/stand/join-servers";
import { addressResource, groupAddress } from "@/lab/stand/web-cluster";
import { servedBy } from "@/lab/stand/web-page";

test.use({ standName: "names", labOptions: { servers: 3 } });
test.describe.configure({ mode: "serial", timeout: 400_000 });

const SLOW = { timeout: 120_000 };
const SHOP = "shop.lab.test";
const FILES = "files.corp.test";
const IPV6 = { alpha: "2001:db8:a::1", bravo: "2001:db8:b::1" };
const AGENT = "/usr/lib/ocf/resource.d/understudy/network-name";

let scene: NameScene;
let clusterId: string;
let webPage: string;

test.afterEach(async ({ stand }, { status }) => {
  if (status === "passed") return;
  for (const host of stand.lab.hosts)
    if (await host.running())
      console.log(
        (await host.exec(["journalctl", "--lines=30", "--unit=understudy-*", "--unit=directory"])).stdout,
      );
});

test("the wizard makes a cluster across two subnets", async ({
  signedIn: page,
  stand,
  watchedStand: { secrets },
}) => {
  scene = await openNameScene(stand);
  secrets.plant("the TSIG key", /secret "(.*)"/.exec(scene.tsig)?.[1] ?? "");
  secrets.plant("the keytab", Buffer.from(scene.keytab, "base64"));
  const dialog = page.getByRole("dialog");
  const press = (name: string) => dialog.getByRole("button", { name, exact: true }).click(SLOW);
  await chooseCommand(page, "File", /New Cluster/);
  await dialog.getByLabel("Cluster name").fill("pair");
  await press("Next");
  for (const name of ["alpha", "bravo"]) await dialog.getByRole("checkbox", { name }).check();
  await dialog.getByText(/without an API key/).click();
  await dialog.getByText(/not tested at these providers/).scrollIntoViewIfNeeded();
  await seen(page, "clouds");
  for (const _ of ["analysis", "networks", "priority", "time", "fencing"]) await press("Next");
  await chooseFenceAgent(dialog, "fence_lab");
  await dialog.getByLabel(/^password$/).fill(stand.lab.powerSwitch.password);
  await press("Test");
  await operationSucceeds(dialog, SLOW.timeout);
  await press("Next");
  await expect(dialog).toContainText("no address can move between them");
  for (const name of ["Next", "Create", "Open pair"]) await press(name);
  clusterId = (await scene.cluster()).id;
  webPage = `${stand.console.url}/clusters/${clusterId}/groups/Web`;
  for (const [name, type] of Object.entries({ Web: "ocf:understudy:nginx", Files: "ocf:pacemaker:Dummy" })) {
    const group = { name, preferredOwners: ["alpha"], resources: [{ name: `${name}-Server`, type }] };
    await stand.client.operate({ type: "group.create", clusterId, group });
  }
  await servedBy(scene.alpha, "alpha");
});

test("the dialog refuses a wrong key, and takes a key file that Windows saved", async ({
  signedIn: page,
}) => {
  const dialog = page.getByRole("dialog");
  const press = (name: string) => dialog.getByRole("button", { name, exact: true }).click(SLOW);
  await page.goto(webPage);
  await chooseCommand(page, "Action", "Network Name…");
  await dialog.getByLabel("DNS name").fill("Shop.lab.test.");
  await dialog.getByLabel("DNS servers").fill(scene.bind);
  for (const node of ["alpha", "bravo"] as const) {
    await expect(dialog.getByLabel(`Addresses of ${node}`)).toHaveValue(scene[node]);
    await dialog.getByLabel(`Addresses of ${node}`).fill(`${scene[node]}, ${IPV6[node]}`);
  }
  await dialog.getByLabel(/^Key/).fill("d3Jvbmc=");
  await expect(dialog).toContainText("a whole TSIG key");
  await dialog.getByLabel(/^Key/).fill("hmac-sha256:shop:d3Jvbmc=");
  await seen(page, "dialog");
  await press("Save Name");
  await expect(dialog).toContainText("does not accept the key", SLOW);
  await seen(page, "wrong-key");
  await dialog.getByRole("button", { name: /Back/ }).click();
  const buffer = Buffer.from(`\ufeff${scene.tsig.replaceAll("\n", "\r\n")}`, "utf16le");
  await dialog.locator("[type=file]").setInputFiles({ name: "shop.key", mimeType: "text/plain", buffer });
  await expect(dialog.locator("[type=file]")).toHaveValue("");
  await press("Save Name");
  await operationSucceeds(dialog, SLOW.timeout);
  await seen(page, "saved");
  expect(await scene.resolve(SHOP)).toEqual([scene.alpha, IPV6.alpha]);
});

test("names of others, a silent server and missing rights are refused, and nothing changes", async () => {
  const { setName, tsig, keytab, router } = scene;
  await setName("Files", FILES, keytab);
  const { revision } = await scene.cluster();
  const stranger = await makeKeytab(router, "stranger");
  for (const [hostname, key, sentence] of [
    ["ns.lab.test", tsig, `belongs to another host: it points to ${scene.bind}`],
    ["alias.lab.test", tsig, "it points to ns.lab.test"],
    ["charlie.corp.test", keytab, "belongs to another host"],
    ["locked.lab.test", tsig, "does not allow this key"],
    ["files.other.test", tsig, "does not hold the zone"],
    [FILES, stranger, "does not allow this key"],
  ] as const)
    await expect.soft(setName("Files", hostname, key)).rejects.toThrow(sentence);
  await router.run(["samba-tool", "user", "setpassword", "stranger", "--random-password"]);
  await expect.soft(setName("Files", FILES, stranger)).rejects.toThrow("does not accept the key");
  await expect
    .soft(setName("Files", FILES, keytab, { servers: [scene.bravo] }))
    .rejects.toThrow("gets no answer");
  expect((await scene.cluster()).revision).toBe(revision);
  expect(await scene.keysOn("bravo")).toEqual([`${FILES} 600`, `${SHOP} 600`]);
  expect(await scene.resolve(FILES)).toEqual([scene.alpha]);
});

test("both names follow a crash while console and agents are off", async ({ stand }) => {
  const [alpha, bravo] = [stand.lab.host("alpha"), stand.lab.host("bravo")];
  await stand.console.stop();
  for (const host of [alpha, bravo]) await host.run(["systemctl", "stop", "understudy-agent"]);
  await alpha.crash();
  await scene.leadsTo(SHOP, scene.bravo, IPV6.bravo);
  await scene.leadsTo(FILES, scene.bravo);
  await servedBy(scene.bravo, "bravo");
  await stand.console.start();
  await bravo.run(["systemctl", "start", "understudy-agent"]);
  await alpha.start();
  await stand.client.waitForState("both nodes up", 120, ({ clusters }) =>
    ["alpha", "bravo"]
      .map((node) => clusters[clusterId]?.nodes[node])
      .every((node) => node?.state === "up" && node.agent === "connected"),
  );
  const written =
    (await bravo.run(["cibadmin", "--query"])) +
    (await bravo.run(["journalctl", "--unit=understudy-name-*"]));
  expect(written).toContain(`"answer": ["${scene.bravo}"`);
  expect(written).not.toContain(/secret "(.*)"/.exec(scene.tsig)?.[1]);
});

test("a keeper that still runs on the old owner does not write the name back", async ({ stand }) => {
  const alpha = stand.lab.host("alpha");
  await alpha.run(["crm_resource", "--wait"], { timeoutMs: SLOW.timeout });
  const parameters = {
    hostname: SHOP,
    servers: scene.bind,
    ttl: 30,
    known_addresses: `${scene.bravo} ${IPV6.bravo}`,
    addresses: scene.alpha,
    CRM_meta_on_node: "alpha",
  };
  const variables = Object.entries(parameters).map(([name, value]) => `OCF_RESKEY_${name}=${value}`);
  const act = (action: string) =>
    alpha.run(["env", "OCF_RESOURCE_INSTANCE=Web-Name", ...variables, AGENT, action]);
  await act("start");
  const status = "/run/understudy-names/understudy-name-Web-Name/status.json";
  await expect.poll(async () => (await alpha.exec(["cat", status])).stdout, SLOW).toContain("not-owner");
  expect(await scene.resolve(SHOP)).toEqual([scene.bravo, IPV6.bravo]);
  await act("stop");
});

test("the owner leaves a record that was given to another host, and repairs one of its cluster", async () => {
  await scene.router.writeFile("/root/key", scene.tsig, 0o600);
  const pointTo = (address: string) =>
    scene.router.run(["nsupdate", "-k", "/root/key"], {
      input: `server ${scene.bind}\nupdate delete ${SHOP} A\nupdate add ${SHOP} 30 A ${address}\nsend\n`,
    });
  await pointTo(scene.bind);
  await expect
    .poll(async () => (await scene.cluster()).networkNames[0], SLOW)
    .toMatchObject({ state: "wrong", problems: [{ code: "dns.taken" }] });
  expect(await scene.resolve(SHOP)).toContain(scene.bind);
  await pointTo(scene.alpha);
  await scene.leadsTo(SHOP, scene.bravo, IPV6.bravo);
});

test("a group moves while DNS hangs, the console warns, and the name catches up", async ({
  signedIn: page,
  stand,
}) => {
  const card = page.getByRole("region", { name: "Network name" });
  const warning = page.locator('[data-attention="network-name:Web"]').first();
  await page.goto(webPage);
  await expect(card).toContainText(`DNS answers ${scene.bravo}`, SLOW);
  await expect(card).toContainText(/bravo asked .* ago/);
  await expect(page.getByRole("main")).toContainText("TTL of its name");
  await seen(page, "after-the-crash");
  await scene.router.run(["systemctl", "kill", "--signal=STOP", "named"]);
  await stand.client.operate({ type: "group.move", clusterId, group: "Web", node: "alpha" });
  await servedBy(scene.alpha, "alpha");
  await expect(warning).toContainText("It is unknown whether", SLOW);
  await expect(card).toContainText("gets no answer");
  await seenInEveryLook(page, { "dns-down": webPage });
  expect(await stand.lab.host("alpha").run(["cibadmin", "--query"])).not.toContain("fail-count-Web");
  await scene.router.run(["systemctl", "kill", "--signal=CONT", "named"]);
  await scene.leadsTo(SHOP, scene.alpha, IPV6.alpha);
  await expect(card).toContainText("Correct", SLOW);
  await expect(warning).toBeHidden();
  await whileConsoleHangs(page, stand, () => expect(card).toContainText("Unknown"));
  await expect(card).toContainText("Correct", SLOW);
});

test("a name is changed, goes back and is removed while its service runs", async ({
  signedIn: page,
  stand,
}) => {
  const process = () => stand.lab.host("alpha").run(["cat", "/run/nginx.pid"]);
  const [before, { revision }] = [await process(), await scene.cluster()];
  const floating = groupAddress(stand.lab);
  const resource = { name: "Web-Address", ...addressResource(floating, true) };
  const addAddress = () =>
    stand.client.operate({ type: "resource.create", clusterId, group: "Web", resource });
  await expect(addAddress()).rejects.toThrow("cannot fail over to bravo");
  await changeDefinition(stand.client, clusterId, [
    { type: "set-possible-owners", id: "Web", owners: ["alpha"] },
  ]);
  await addAddress();
  await scene.setName("Web", "shop.wild.lab.test", undefined, { nodeAddresses: null });
  expect(await scene.resolve("shop.wild.lab.test")).toEqual([floating]);
  expect(await scene.resolve(SHOP)).toEqual([]);

  const { warnings } = await stand.client.call("previewChange", {
    params: { id: clusterId },
    body: { revision },
  });
  expect(warnings.map(({ code }) => code)).toContain("network-name.replaced");
  await scene.goBack(revision);
  await scene.leadsTo(SHOP, scene.alpha, IPV6.alpha);
  expect(await scene.resolve("shop.wild.lab.test")).toEqual([scene.bind]);

  await scene.setName("Web", "old.lab.test");
  expect(await stand.lab.host("alpha").run(["journalctl", "--unit=pacemaker"])).toMatch(
    /reload-agent .*Web-Name.*: ok/i,
  );
  const bravo = stand.lab.host("bravo");
  await bravo.run(["systemctl", "stop", "understudy-agent"]);
  await page.goto(webPage);
  await chooseCommand(page, "Action", "Network Name…");
  for (const name of ["Remove Name…", "Remove Name"])
    await page.getByRole("button", { name, exact: true }).click();
  await operationSucceeds(page.getByRole("dialog"));
  await seen(page, "removed");
  expect(await scene.resolve("old.lab.test")).toEqual([scene.alpha]);
  expect(await scene.keysOn("bravo")).toContain("old.lab.test 600");
  await bravo.run(["systemctl", "start", "understudy-agent"]);
  await expect.poll(() => scene.keysOn("bravo"), SLOW).toEqual([`${FILES} 600`]);
  await expect(scene.goBack(revision)).rejects.toThrow("No node has the key");
  expect(await process()).toBe(before);
});

test("the key reaches an added node, and leaves with the node or the cluster (L5)", async ({
  stand: { lab, client },
}) => {
  const delta = await lab.addHost();
  const serverId = (await joinServers(client, [delta])).get("delta") ?? "";
  const interfaces = { public: { adapter: "eth0", address: delta.addresses.public } };
  const plugs = Object.fromEntries(
    Object.keys((await scene.cluster()).fencing.devices).map((device) => [device, "delta"]),
  );
  await client.operate(
    { type: "cluster.add-node", clusterId, serverId, interfaces, plugs },
    { seconds: 240 },
  );
  await client.operate({ type: "group.move", clusterId, group: "Files", node: "delta" });
  await scene.leadsTo(FILES, delta.addresses.public);
  await evictNode(client, clusterId, "delta");
  expect(await scene.keysOn("delta")).toEqual([]);
  await scene.leadsTo(FILES, scene.alpha);
  await client.operate({ type: "cluster.destroy", clusterId, confirmName: "pair", reason: "retired" });
  const search = [
    "grep",
    "--recursive",
    "--files-with-matches",
    "--fixed-strings",
    "--file=-",
    "/var/lib",
    "/var/log",
    "/run",
    "/etc",
  ];
  expect((await lab.host("alpha").exec(search, { input: scene.keytab })).stdout).toBe("");
  expect(await scene.resolve(FILES)).toEqual([]);
});
