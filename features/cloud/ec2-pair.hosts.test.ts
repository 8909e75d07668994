import { type Browser, chromium } from "@playwright/test";
import { afterAll, afterEach, beforeAll, expect, it, vi } from "vitest";
import { fenceDeviceProperties } from "@/compiler/editing/fence-devices";
import { chooseCommand } from "@/e2e/menus";
import { operationSucceeds } from "@/e2e/operation-succeeds";
import config from "@/e2e/playwright.config";
import { signIn } from "@/e2e/stand";
import { makeInstance, openEc2, routedAddress } from "@/features/cloud/testing/cloud-lab";
import { CloudScreen, see } from "@/features/cloud/testing/cloud-screen";
import { debianResources, redirectDebianAgents } from "@/features/cloud/testing/debian-agents";
import { type Moto, motoPackages, REGION, startMoto } from "@/features/cloud/testing/moto";
import { KEY, type StandIn } from "@/features/cloud/testing/stand-in";
import { installOffered } from "@/lab/install-offered";
import type { LabHost } from "@/lab/lab";
import { requireNoMetadataRoute } from "@/lab/metadata-routes";
import { changeDefinition } from "@/lab/stand/cluster-commands";
import { joinServers } from "@/lab/stand/join-servers";
import { openStand, type Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";
import { webGroup, writeStartPages } from "@/lab/stand/web-cluster";
import { fetchPage, servedBy } from "@/lab/stand/web-page";
import type { ClusterState } from "@/protocol/console-state";

// The tests follow one pair through its life, so each needs those before it.
vi.setConfig({ testTimeout: 900_000 });
let stand: Stand;
let moto: Moto;
let ec2: StandIn;
let browser: Browser;
let screen: CloudScreen;
let nodes: LabHost[];
let serverIds: string[];
let clusterId: string;
let address: string;

beforeAll(async () => {
  stand = await openStand({
    name: `cloud-${process.pid}`,
    servers: 3,
    suite: "trixie",
    packages: { charlie: motoPackages },
  });
  const { lab } = stand;
  nodes = lab.hosts.slice(0, 2);
  address = routedAddress(lab, 5);
  for (const node of nodes) await makeInstance(lab, node);
  for (const host of lab.hosts) await requireNoMetadataRoute(host);
  moto = await startMoto(lab.host("charlie"));
  ec2 = await openEc2(lab, moto);
  serverIds = [...(await joinServers(stand.client, nodes)).values()];
  await writeStartPages(nodes);
  browser = await chromium.launch(config.use?.launchOptions);
  const viewport = { width: 1440, height: 1000 };
  const context = await browser.newContext({ viewport, reducedMotion: "reduce" });
  screen = new CloudScreen(await context.newPage(), stand.console.url);
  await signIn(screen.page, stand);
});
afterEach(async () => {
  await screen.page.screenshot({ path: "test-results/cloud-last.png" });
  expect(ec2.violations).toEqual([]);
});
afterAll(async () => {
  await browser?.close();
  ec2?.close();
  await stand?.close();
});

const patient = { seconds: 300 };
const otherThan = (node: string | null | undefined) => (node === "alpha" ? "bravo" : "alpha");
const shown = (what: string, isSo: (cluster: ClusterState) => unknown) =>
  stand.client.waitForState(what, 240, ({ clusters }) => Object.values(clusters).find(isSo));

/** Waits until both nodes are up and the owner of Web answers at the address. */
async function settled(): Promise<{ owner: string; standby: string }> {
  const { groups } = await shown(
    "Web online on two nodes",
    ({ nodes, groups }) =>
      groups.Web?.state === "online" && Object.values(nodes).every(({ state }) => state === "up"),
  );
  const owner = groups.Web?.owner ?? "";
  await servedBy(address, owner);
  return { owner, standby: otherThan(owner) };
}

it("the wizard recognises EC2 by the firmware, and asks nothing before the user does", async () => {
  const { dialog } = screen;
  await screen.newCluster();
  await dialog.getByLabel("Cluster name").fill("pair");
  await screen.press("Next");
  for (const { name } of nodes) await dialog.getByRole("checkbox", { name }).check();
  await screen.shows(/firmware of these servers/, "firmware");
  await screen.press("Use Amazon Web Services");
  await screen.press("Next", 3);
  await see(dialog.getByRole("radio", { name: /^Cloud/ })).toBeChecked();
  await screen.press("Next", 2);
  await dialog.getByText("Service addresses").click();
  for (const label of ["Metadata service", "API endpoint"]) await dialog.getByLabel(label).fill(ec2.url);
  await dialog.getByLabel("Route table").fill(ec2.settings.route_table ?? "");
  await dialog.getByLabel("Address range").fill(`${routedAddress(stand.lab, 0)}/28`);
  await see(dialog).toContainText(`metadata service at ${ec2.url}`);
  expect(ec2.requests).toEqual([]);
  await screen.press("Read from Servers");
  await see(dialog.getByLabel("Instance of bravo")).toHaveValue(ec2.account.get("bravo").id);
  await see(dialog.getByLabel("Region")).toHaveValue(REGION);
  await screen.shows(`witness in a zone other than ${REGION}a, ${REGION}b`, "settings");
  await screen.shows(/No automatic failover while .* Confirm Node Is Off/, "limits");
  await screen.expectAccessible();
  await screen.open("", "zh");
  await screen.newCluster(/新建群集/);
  await screen.press("下一步", 6);
  await screen.shows("所需权限", "settings-zh");
  await screen.shows(/确认节点已关闭/, "limits-zh");
});

it("wrong answers are named before anything is made", async () => {
  const { account } = ec2;
  await screen.open("");
  await screen.newCluster();
  await screen.press("Next", 6);
  for (const label of ["Metadata service", "API endpoint"])
    await see(screen.dialog.getByLabel(label)).toHaveValue(ec2.url);
  const table = screen.dialog.getByRole("textbox", { name: "Route table" });
  await table.fill("rtb-00000000");
  await screen.refuses(/InvalidRouteTableID/, "wrong-route-table");
  await table.fill(ec2.settings.route_table ?? "");
  const { traits } = account.get("bravo");
  traits.add("can-hibernate");
  await screen.refuses(/Hibernation is enabled for bravo/, "hibernation");
  traits.clear();
  account.allows = (right) => right !== "ec2:StopInstances";
  await screen.refuses(/lacks a right at the provider: ec2:StopInstances/, "missing-right");
  await screen.dialog.getByText("Required rights").click();
  const policy = await screen.dialog.locator("code", { hasText: "Statement" }).textContent();
  await screen.shows(/"Statement"/, "policy");
  account.allows = (right) => policy?.includes(right) === true;
  expect(account.changes).toEqual([]);
});

it("the wizard makes the pair, and checks once more before it does", async () => {
  const { dialog } = screen;
  await dialog.getByLabel("Key or application ID").fill(KEY.client_id);
  await dialog.getByLabel("Secret or token").fill(KEY.secret);
  await screen.press("Test");
  await screen.shows(/Used by subnet-/, "route-table");
  await screen.press("Next");
  await dialog.getByLabel(/address of its own/).check();
  await screen.press("Next");
  await see(dialog.getByLabel("CIB")).toHaveValue(/cloud-address/);
  ec2.account.isRevoked = true;
  await screen.press("Create");
  await screen.shows(/rejects the credentials/, "revoked");
  await see(dialog.locator("[data-operation=failed]")).toBeVisible();
  expect((await stand.client.state()).clusters).toEqual({});
  ec2.account.isRevoked = false;
  await dialog.getByRole("button", { name: /^Back to/ }).click();
  await screen.press("Create");
  await operationSucceeds(dialog, 300_000);
  await screen.press("Open pair");
  const cluster = await shown("its address online", ({ groups }) => groups.Cluster?.state === "online");
  clusterId = cluster.id;
  expect(ec2.account.holdersOf(cluster.address ?? "")).toEqual([cluster.groups.Cluster?.owner]);
  expect(await nodes[0]?.run(["corosync-cmapctl", "-g", "totem.token"])).toContain("30000");
  expect(
    JSON.stringify([await stand.client.state(), await screen.page.evaluate(() => ({ ...localStorage }))]),
  ).not.toContain(KEY.secret);
  await screen.shows(/small server in a third zone/, "created");
});

it("an application gets an address that moves through the route table", async () => {
  const { page, dialog } = screen;
  await expect(
    stand.client.operate({ type: "group.create", clusterId, group: webGroup(routedAddress(stand.lab, 99)) }),
  ).rejects.toThrow(/Choose an address from this range/);
  await chooseCommand(page, "File", /New Application/);
  await dialog
    .getByRole("radio", { name: /^nginx/ })
    .first()
    .check();
  await dialog.getByLabel("Application name").fill("Web");
  await screen.press("Next");
  await dialog.getByLabel("Address for its clients").fill(address);
  await screen.press("Next", 2);
  await screen.press("Create");
  const { standby } = await settled();
  await screen.open(`/clusters/${clusterId}/groups/Web`);
  await page.getByRole("toolbar").getByRole("button", { name: "Move Group" }).click();
  await dialog.getByRole("radio", { name: standby }).check();
  await screen.press("Move");
  await screen.shows(/Service restored after/, "moved");
  await servedBy(address, standby);
  await screen.open(`/clusters/${clusterId}`);
});

it("a crashed owner is stopped through the API before its address moves", async () => {
  const { owner, standby } = await settled();
  ec2.requests.length = 0;
  await stand.lab.host(owner).crash();
  const since = performance.now();
  await servedBy(address, standby, 240);
  console.log(`served again ${Math.round((performance.now() - since) / 1000)} s after the crash of ${owner}`);
  expect([...new Set(ec2.requests.filter((each) => /^(Stop|Start|Replace)/.test(each)))]).toEqual([
    "StopInstances",
    "StartInstances",
    "ReplaceRoute",
  ]);
  expect(await stand.lab.host(standby).run(["stonith_admin", "--history", owner])).toMatch(
    /success|succeeded/,
  );
  await screen.shows(/Runs in/, "fenced");
});

it("of two nodes that lose each other, only one is stopped", async () => {
  await settled();
  ec2.requests.length = 0;
  await stand.lab.partition(["alpha"]);
  await until("a node is fenced", 180, async () => ec2.requests.includes("StartInstances"));
  await servedBy(address, "alpha", 120);
  await stand.lab.heal();
  await settled();
  expect(ec2.requests.filter((each) => each === "StopInstances")).toHaveLength(1);
});

it("announced maintenance drains the node when it is near, and the node resumes afterwards", async () => {
  const { owner, standby } = await settled();
  const instance = ec2.account.get(owner);
  instance.maintenanceAt = new Date(Date.now() + 86_400_000);
  await screen.shows(`scheduled maintenance of ${owner}`, "maintenance");
  await screen.open(`/clusters/${clusterId}`, "zh");
  await screen.shows(/云厂商计划于/, "maintenance-zh");
  await screen.open(`/clusters/${clusterId}`);
  expect(await settled()).toEqual({ owner, standby });
  instance.maintenanceAt = new Date(Date.now() + 600_000);
  await servedBy(address, standby, 120);
  await shown("the node drained", ({ nodes }) => nodes[owner]?.state === "paused");
  instance.maintenanceAt = null;
  await settled();
});

it("revoked credentials are reported, and the service goes on", async () => {
  const { owner } = await settled();
  ec2.account.isRevoked = true;
  await screen.shows(/fails its check at the cloud provider/, "no-access");
  expect(await fetchPage(address)).toBe(`served by ${owner}`);
  ec2.account.isRevoked = false;
  await shown("access again", ({ attention }) => attention.every(({ kind }) => kind !== "cloud-access"));
});

/** Adopts the running cluster, moves a group and tests the fence device. Answers the group's new owner. */
async function adoptAndUse(group: string, device: string): Promise<string> {
  await stand.client.operate({ type: "cluster.adopt", serverIds }, { seconds: 120 });
  const { id, groups } = await shown(`${group} online`, ({ groups }) => groups[group]?.state === "online");
  clusterId = id;
  const node = otherThan(groups[group]?.owner);
  await stand.client.operate({ type: "group.move", clusterId, group, node }, patient);
  await stand.client.operate({ type: "fencing.test", clusterId, device }, { seconds: 180 });
  await screen.open(`/clusters/${clusterId}`);
  return node;
}

it("the running pair is adopted with its settings and its key", async () => {
  await stand.client.operate({ type: "cluster.release", clusterId });
  await servedBy(address, await adoptAndUse("Web", "fence-device"));
  await screen.shows(/Runs in Amazon Web Services. Addresses from/, "adopted");
});

it("a change of the fence device is checked first, and the key can give way to the role", async () => {
  const change = async (more: object) => {
    const { definition } = await stand.client.call("getDefinition", { params: { id: clusterId } });
    const { levels: _, ...device } = fenceDeviceProperties(definition, "fence-device");
    const { client_id: _key, ...parameters } = device.parameters;
    const edit = {
      type: "set-fence-device",
      device: device.name,
      ...device,
      parameters,
      secretParameters: [] as string[],
      ...more,
    } as const;
    return changeDefinition(stand.client, clusterId, [edit], { seconds: 180 });
  };
  const plugs = { alpha: ec2.account.get("bravo").id, bravo: ec2.account.get("alpha").id };
  await expect(change({ plugs })).rejects.toThrow(/wrong server/);
  await change({});
  expect(await stand.lab.host("alpha").run(["cibadmin", "--query"])).not.toContain(KEY.secret);
});

it("the proposed witness gives the pair a third vote", async () => {
  const host = stand.lab.host("charlie");
  const serverId = (await joinServers(stand.client, [host])).get(host.name) ?? "";
  await shown("the proposal", ({ attention }) => attention.some(({ kind }) => kind === "cloud-witness"));
  const edit = { type: "set-witness", witness: { serverId, address: host.addresses.public } } as const;
  await changeDefinition(stand.client, clusterId, [edit], patient);
  await shown(
    "three votes and no proposal",
    ({ quorum, attention }) => quorum?.votes === 3 && attention.every(({ kind }) => kind !== "cloud-witness"),
  );
});

it("a web farm gets HAProxy, with an address in the route table", async () => {
  const address = routedAddress(stand.lab, 7);
  const servers = nodes.map(({ name }) => name);
  for (const host of nodes) {
    await installOffered(host, ["haproxy"]);
    await host.run("systemd-run python3 -m http.server --directory /var/www/html 81".split(" "));
    await until("the service", 60, async () => (await host.run(["ss", "-Hlnt", "sport = :81"])) !== "");
  }
  const settings = {
    servers,
    rules: [{ protocol: "tcp", from: 8080, to: 8080, serverPort: 81 } as const],
    check: { kind: "http", port: 81 } as const,
  };
  const farm = { type: "farm.create", clusterId, name: "Shop", address, settings } as const;
  await expect(stand.client.operate({ ...farm, mechanism: "shares" })).rejects.toThrow(/cloud/i);
  await stand.client.operate({ ...farm, mechanism: "haproxy" }, patient);
  await until("answers of both nodes", 240, async () => {
    const pages = await Promise.all(Array.from({ length: 4 }, () => fetchPage(`${address}:8080`)));
    return `${[...new Set(pages)].sort()}` === "served by alpha,served by bravo";
  });
  expect(ec2.account.holdersOf(address)).toHaveLength(1);
  await stand.client.operate({ type: "farm.delete", clusterId, resource: "Shop-Balancer" }, patient);
});

it("a pair with Debian's agents is adopted and keeps them", async () => {
  await stand.client.operate({ type: "cluster.release", clusterId });
  for (const node of nodes) await redirectDebianAgents(node, ec2, moto);
  const alpha = stand.lab.host("alpha");
  address = routedAddress(stand.lab, 6);
  // Debian's agent only replaces routes.
  await moto.create("return", {
    Action: "CreateRoute",
    RouteTableId: ec2.settings.route_table ?? "",
    DestinationCidrBlock: `${address}/32`,
    InstanceId: ec2.account.get("alpha").id,
  });
  for (const [scope, input] of Object.entries({
    constraints: "<constraints/>",
    resources: debianResources(ec2, address),
  }))
    await alpha.run(["cibadmin", "--replace", "--scope", scope, "--xml-pipe"], { input });
  await until("the address runs", 200, async () =>
    (await alpha.run(["crm_resource", "--locate", "--resource", "aws-address"])).includes("running on"),
  );
  const owner = await adoptAndUse("aws-address", "aws-fence");
  expect(await stand.lab.host(owner).run(["ip", "address"])).toContain(`${address}/`);
  await screen.shows("Runs in Amazon Web Services with fence_aws, ocf:heartbeat:aws-vpc-move-ip.", "debian");
});
