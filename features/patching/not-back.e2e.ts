import { chooseCommand } from "@/e2e/menus";
import { seen } from "@/e2e/seen";
import { expect, locate, test, waitHealthy } from "@/e2e/stand";
import { installedVersion, offerUpdates } from "@/lab/stand/offer-updates";
import { servedBy } from "@/lab/stand/web-page";

const KEY = "/etc/corosync/authkey";
/** It installs well, but Corosync does not start after the restart. */
const BREAKS_COROSYNC = `#!/bin/sh\nmv ${KEY} ${KEY}.away\ntouch /run/reboot-required\n`;

test("a server that does not come back healthy stops the update, and the screen says so", async ({
  signedIn: page,
  stand,
  webCluster,
}) => {
  test.setTimeout(540_000);
  const dialog = page.getByRole("dialog");
  const owner = stand.lab.host((await locate(stand, "alpha", "Web-Server"))[0] ?? "");
  const standby = stand.lab.host(owner.name === "alpha" ? "bravo" : "alpha");
  for (const host of [owner, standby]) await offerUpdates(host, ["libqb100"], BREAKS_COROSYNC);
  await page.goto(webCluster.url);
  await chooseCommand(page, "Action", "Update Servers…");
  await dialog.getByRole("button", { name: "Update Servers" }).click({ timeout: 40_000 });

  await expect(dialog.getByText(`${standby.name} has not joined the cluster again`).first()).toBeVisible({
    timeout: 330_000,
  });
  await seen(page, "server-not-back");
  expect(await installedVersion(owner, "libqb100")).not.toContain("+newer");
  await servedBy(webCluster.address, owner.name);

  for (const host of [owner, standby])
    await host.run(["rm", "--recursive", "/srv/updates", "/etc/apt/sources.list.d/updates.list"]);
  await standby.run(["mv", `${KEY}.away`, KEY]);
  await standby.run(["systemctl", "reset-failed"]);
  await standby.run(["systemctl", "start", "pacemaker"]);
  await stand.client.waitForState(
    "it is still drained",
    60,
    ({ clusters }) => clusters[webCluster.id]?.nodes[standby.name]?.state === "paused",
  );
  await stand.client.operate({ type: "node.resume", clusterId: webCluster.id, node: standby.name });
  await waitHealthy(stand, webCluster);
});
