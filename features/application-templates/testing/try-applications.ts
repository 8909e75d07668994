import { it } from "vitest";
import { type DiskScene, setDiskScene } from "@/e2e/disk-scene";
import { templateOf } from "@/features/application-templates/templates/all";
import {
  answer,
  copyToDisk,
  crashOwner,
  DISK,
  install,
  moveAway,
  onNodes,
  ownerOf,
  removeWithoutTraces,
  sceneOptions,
  slow,
} from "@/features/application-templates/testing/application-scene";
import { fillWizard, followAdvice } from "@/features/application-templates/testing/fill-wizard";
import type { TriedApplication } from "@/features/application-templates/testing/tried-application";
import { diskNodes } from "@/lab/stand/disk-cluster";
import { groupAddress } from "@/lab/stand/web-cluster";

/** Installs an application and creates it as the group `name` with the wizard. */
export async function createApplication(
  scene: DiskScene,
  tried: TriedApplication,
  name: string,
  address: string,
): Promise<void> {
  const { template, data, mountPoint } = tried;
  await install(scene, [...tried.packages, ...(data ? ["psmisc", "kmod"] : [])], diskNodes, tried.lab?.suite);
  await install(scene, tried.clients, ["charlie"], tried.lab?.suite);
  await onNodes(scene, async (host) => {
    await host.run(["mkdir", "--parents", "/var/www/html"]);
    await host.writeFile("/var/www/html/index.html", `served by ${host.name}\n`);
    await tried.prepare?.(host, address);
  });
  const settings = {
    ...tried.settings,
    ...(templateOf(template).data && { "Where is its data": data ? "disk" : "nowhere" }),
    ...(data && { Device: DISK }),
    ...(mountPoint && { "Mounted at": mountPoint }),
  };
  await fillWizard(scene, { template, name, addresses: { Address: address }, settings });
  await followAdvice(scene);
  if (data) await copyToDisk(scene, data);
  await scene.screen.commit("Create");
}

/** One test for each application, all on the same hosts. */
export function tryApplications(applications: readonly TriedApplication[]): void {
  let scene: DiskScene;
  setDiskScene(applications[0]?.template ?? "", { ...sceneOptions, ...applications[0]?.lab }, (ready) => {
    scene = ready;
  });
  it.each(applications)(
    "$template is made by the wizard, answers, survives a crash, moves, and leaves no traces",
    { timeout: 600_000 },
    async (tried) => {
      const address = groupAddress(scene.stand.lab, 20);
      const answers = () => Promise.all(tried.asks(address).map((question) => answer(scene, question)));
      await createApplication(scene, tried, "Shop", address);
      if (tried.writes) await scene.stand.lab.host("charlie").run(tried.writes(address), slow);
      await answers();
      await crashOwner(scene, "Shop");
      await answers();
      await tried.inspect?.(scene.stand.lab.host(await ownerOf(scene, "Shop")), address);
      await moveAway(scene, "Shop");
      await answers();
      const servers = templateOf(tried.template).canRunEverywhere ? ["Shop-Servers"] : [];
      await removeWithoutTraces(scene, "Shop", ...servers);
    },
  );
}
