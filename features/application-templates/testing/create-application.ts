import type { DiskScene } from "@/e2e/disk-scene";
import { templateOf } from "@/features/application-templates/templates/all";
import {
  copyToDisk,
  DISK,
  install,
  onNodes,
} from "@/features/application-templates/testing/application-scene";
import { fillWizard, followAdvice } from "@/features/application-templates/testing/fill-wizard";
import type { TriedApplication } from "@/features/application-templates/testing/tried-application";
import type { LabOptions } from "@/lab/open-lab";

/** The options of a lab whose hosts have the application's packages from their start. */
export const labFor = ({ packages = [], clients = [], lab }: TriedApplication): LabOptions => ({
  packages: { alpha: packages, bravo: packages, charlie: clients },
  ...lab,
});

/** Installs an application and creates it as the group `name` with the wizard. */
export async function createApplication(
  scene: DiskScene,
  tried: TriedApplication,
  name: string,
  address: string,
): Promise<void> {
  const { template, data, mountPoint, packages = [], clients = [] } = tried;
  await install(scene, [...packages, ...(data ? ["psmisc", "kmod"] : [])]);
  await install(scene, clients, ["charlie"]);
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
  await fillWizard(scene, { template, name, address, settings });
  await followAdvice(scene);
  if (data) await copyToDisk(scene, data);
  await scene.screen.commit("Create");
}
