import { expect, it } from "vitest";
import { applyCure } from "@/e2e/apply-cure";
import { type DiskScene, setDiskScene } from "@/e2e/disk-scene";
import { chooseCommand } from "@/e2e/menus";

let scene: DiskScene;
setDiskScene("softdog", {}, (ready) => {
  scene = ready;
});

it("Configure Quorum loads the software watchdog on a node that has none", async () => {
  const { stand, screen, clusterId } = scene;
  const bravo = stand.lab.host("bravo");
  await bravo.run(["modprobe", "--remove", "softdog"]);
  await bravo.run(["systemctl", "restart", "understudy-agent"]);
  await screen.page.goto(`${stand.console.url}/clusters/${clusterId}`);
  await chooseCommand(screen.page, "Action", "Configure Quorum…");
  await screen.shows("bravo have no watchdog", "cures-quorum");
  await applyCure(screen.dialog.getByRole("button", { name: "Load the software watchdog on bravo" }));
  expect(await bravo.run(["cat", "/proc/modules"])).toContain("softdog");
  await screen.page.getByText("have no watchdog").waitFor({ state: "detached" });
});
