import { openProperties } from "@/e2e/menus";
import { commit } from "@/e2e/operation-succeeds";
import { settled } from "@/e2e/pacemaker";
import { seen } from "@/e2e/seen";
import { expect, goBack, locate, revisionOf, test, waitHealthy, webNodes } from "@/e2e/stand";
import { until } from "@/lab/stand/until";
import { servedBy } from "@/lab/stand/web-page";

test("a group leaves a node that loses the network its clients come by, at once and also with console and agents off", async ({
  signedIn: page,
  stand,
  webCluster,
}) => {
  test.setTimeout(300_000);
  const clusterId = webCluster.id;
  const home = webCluster.url;
  const dialog = page.getByRole("dialog");
  const first = await revisionOf(stand, webCluster);
  const [owner, other] = await webNodes(stand);
  const locatedOn = async (asked: string) => (await locate(stand, asked, "Web-Server"))[0];
  const hasNetwork = async () =>
    (await stand.lab.host(other).run(["crm_mon", "-1", "--show-node-attributes"])).includes(": here");

  await test.step("which networks matter is chosen in the group's properties", async () => {
    await openProperties(page, `${home}/groups/Web`, "Failover");
    await dialog.getByRole("checkbox", { name: /^public/ }).check();
    await expect(dialog.getByRole("row").filter({ hasText: "Watched networks" })).toBeVisible();
    await seen(page, "network-watch");
    await commit(dialog, "Apply");
    expect(await locatedOn(other)).toBe(owner);
  });

  await test.step("its public cable, which also carries its agent, is pulled: one lasting row names node and network", async () => {
    const row = page.locator("[data-attention]").first();
    const kinds = new Set<string>();
    const notesRows = async () => {
      for (const { kind } of (await stand.client.state()).clusters[clusterId]?.attention ?? [])
        kinds.add(kind);
      return kinds;
    };
    const failCount = () =>
      stand.lab.host(other).run(["crm_failcount", "--query", "--resource=power-switch", `--node=${owner}`]);
    await page.goto(home);
    await stand.lab.host(owner).unplug("public");
    await servedBy(webCluster.address, other);
    await until("its agent is missed", 40, async () => (await notesRows()).has("agent-silent"));
    // The device runs wherever Pacemaker has put it. Without the network, it cannot start.
    await stand.lab.host(other).run(["crm_resource", "--resource=power-switch", "--ban", `--node=${other}`]);
    await until("the fence device fails there", 90, async () => /INFINITY/.test(await failCount()));
    await stand.lab.host(other).run(["crm_resource", "--resource=power-switch", "--clear"]);
    await settled(stand.lab.host(other));
    await expect(row).toContainText(`The network public is down on ${owner}.`, { timeout: 30_000 });
    await expect(row).toContainText("The heartbeat continues on private.");
    await expect(page.getByText("systemctl restart")).toHaveCount(0);
    await seen(page, "cable-pulled");

    await stand.lab.host(owner).plug("public");
    await until(
      "the device's failures are cleared",
      60,
      async () => (await notesRows()) && /value=0/.test(await failCount()),
    );
    await waitHealthy(stand, webCluster);
    expect(["address-taken", "timing-unfit"].filter((kind) => kinds.has(kind))).toEqual([]);
    await until(`${owner} tells that it has the network`, 30, hasNetwork);
    await stand.client.operate({ type: "group.move", clusterId, group: "Web", node: owner });
  });

  const agents = (verb: string) =>
    Promise.all(
      [owner, other].map((name) => stand.lab.host(name).run(["systemctl", verb, "understudy-agent"])),
    );
  await stand.console.stop();
  await agents("stop");
  try {
    await test.step("its public cable is pulled: the group is served by the other node", async () => {
      await stand.lab.host(owner).unplug("public");
      await servedBy(webCluster.address, other);
      expect(await locatedOn(other)).toBe(other);
    });
    await test.step("the cable is back: it stays, nobody was fenced", async () => {
      await stand.lab.host(owner).plug("public");
      await until(`${owner} tells that it has the network`, 20, hasNetwork);
      await settled(stand.lab.host(other));
      expect(await locatedOn(other)).toBe(other);
      expect(await stand.lab.host(other).run(["crm_mon", "-1"])).toContain("Online: [ alpha bravo ]");
    });
    await test.step("where no node has it, the group stays where it is", async () => {
      const master = () => stand.lab.host(other).run(["cat", "/run/nginx.pid"]);
      const before = await master();
      for (const name of [other, owner]) await stand.lab.host(name).unplug("public");
      await until("both nodes tell that they lost it", 20, async () => {
        const said = await stand.lab.host(other).run(["crm_mon", "-1", "--show-node-attributes"]);
        return said.split(": lost").length === 3;
      });
      await settled(stand.lab.host(other));
      expect([await locatedOn(other), await master()]).toEqual([other, before]);
    });
  } finally {
    for (const name of [owner, other]) await stand.lab.host(name).plug("public");
    await stand.console.start();
    await agents("start");
  }
  await waitHealthy(stand, webCluster);
  await goBack(stand, webCluster, first);
  await waitHealthy(stand, webCluster);
});
