import { openProperties } from "@/e2e/menus";
import { commit } from "@/e2e/operation-succeeds";
import { settled } from "@/e2e/pacemaker";
import { seen } from "@/e2e/seen";
import { expect, goBack, locate, revisionOf, test, waitHealthy, webNodes } from "@/e2e/stand";
import { changeDefinition } from "@/lab/stand/cluster-commands";
import { until } from "@/lab/stand/until";
import { servedBy } from "@/lab/stand/web-page";

test("a node for which the network is dead beyond its cable loses the group to one for which it is not", async ({
  signedIn: page,
  stand,
  webCluster,
}) => {
  test.setTimeout(300_000);
  const { lab, client, console: own } = stand;
  const clusterId = webCluster.id;
  const home = `${own.url}/clusters/${clusterId}`;
  const dialog = page.getByRole("dialog");
  const first = await revisionOf(stand, webCluster);
  const [owner, other] = await webNodes(stand);
  const both = [owner, other];
  const locatedOn = async () => (await locate(stand, other, "Web-Server"))[0];
  const paths = async () => {
    const { interfaces = {} } = (await client.state()).clusters[clusterId] ?? {};
    return both.map((name) => interfaces[`${name}/public`]?.path?.state).join();
  };
  /** Each node's attribute for the network, as the cluster has it. */
  const told = async () => {
    const said = await lab.host(other).run(["cibadmin", "--query", "--xpath", "//status"]);
    return both.map((name) => {
      const state = said.slice(said.indexOf(`uname="${name}"`)).split("</node_state>")[0] ?? "";
      return /name="understudy-network-[^"]+" value="(\w+)"/.exec(state)?.[1] ?? "untold";
    });
  };

  await test.step("without targets, a watched network's gateway is pinged: the group leaves a node that misses it", async () => {
    await changeDefinition(stand.client, webCluster.id, [
      { type: "set-network-watch", group: "Web", networks: ["public"] },
    ]);
    await until("both nodes have reached the gateway", 20, async () => (await paths()) === "here,here");
    await lab.ignorePings([owner]);
    await servedBy(webCluster.address, other).finally(() => lab.answerPings());
    await until("the path is back", 30, async () => (await told())[0] === "here");
    await client.operate({ type: "group.move", clusterId, group: "Web", node: owner });
  });

  await test.step("what must answer is said in the network's properties; what would always answer is refused", async () => {
    await openProperties(page, `${home}/networks/public`, "Path");
    await dialog.getByLabel("Target 1").fill(lab.gateway.replace(/1$/, "300"));
    await expect(dialog.getByRole("alert")).toContainText("not an IP address");
    await dialog.getByLabel("Target 1").fill(lab.host(other).addresses.public);
    await expect(dialog.getByRole("alert").filter({ hasText: "own address" }).first()).toBeVisible();
    await expect(dialog.getByRole("button", { name: "Apply" })).toBeDisabled();
    await dialog.getByLabel("Target 1").fill("");
    await dialog.getByRole("button", { name: `Use ${lab.gateway}` }).click();
    await expect(dialog.getByLabel("Target 1")).toHaveValue(lab.gateway);
    await dialog.getByLabel("Lost after, seconds").fill("2");
    await expect(dialog.getByText(/understudy-path/).first()).toBeVisible();
    await seen(page, "network-path");
    await commit(dialog, "Apply");
    await until("both nodes have the path", 20, async () => (await paths()) === "here,here");
    await page.goto(`${home}/networks/public`);
    await expect(page.getByText("Path connected").first()).toBeVisible();
    expect(await locatedOn()).toBe(owner);
  });

  try {
    await test.step("its node alone gets no answer: the other serves, and no cable or link was lost", async () => {
      await lab.ignorePings([owner]);
      await servedBy(webCluster.address, other);
      expect(await locatedOn()).toBe(other);
      await page.goto(`${home}/networks`);
      const row = page.getByRole("row").filter({ hasText: "public" }).first();
      await expect(row).toContainText("Path lost", { timeout: 10_000 });
      await row.click();
      await expect(page.getByText(`No answer from ${lab.gateway} for 2 s`).first()).toBeAttached();
      await seen(page, "path-lost");
      expect(await lab.host(owner).run(["ip", "link", "show", "eth0"])).toContain("LOWER_UP");
      expect(await lab.host(owner).run(["corosync-cfgtool", "-s"])).not.toContain("disconnected");
      await page.goto(`${home}/events`);
      const line = page.getByRole("row").filter({ hasText: "Network path lost" }).filter({ hasText: owner });
      await expect(line.first()).toContainText(`Network public: no answer from ${lab.gateway} for 2 s.`, {
        timeout: 20_000,
      });
      await seen(page, "path-lost-event");
    });
    await test.step("where no node gets an answer, the group stays where it is", async () => {
      await lab.ignorePings(both);
      await until("both nodes tell that they lost it", 20, async () => (await told()).join() === "lost,lost");
      await settled(lab.host(other));
      expect(await locatedOn()).toBe(other);
    });
    await test.step("answers come again, to the other one first: both have it, and the group stays", async () => {
      await lab.ignorePings([other]);
      expect(await told()).toEqual(["lost", "lost"]);
      await lab.answerPings();
      await until("both nodes tell that they have it", 20, async () => (await told()).join() === "here,here");
      await settled(lab.host(other));
      expect(await locatedOn()).toBe(other);
      await until("the screen has it too", 10, async () => (await paths()) === "here,here");
    });
  } finally {
    await lab.answerPings();
  }
  await goBack(stand, webCluster, first);
  await waitHealthy(stand, webCluster);
  await until("nothing is asked any more", 20, async () => (await paths()) === ",");
});
