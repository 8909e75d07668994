import type { Locator } from "@playwright/test";
import type { z } from "zod";
import type { DiskScene } from "@/e2e/disk-scene";
import { chooseCommand } from "@/e2e/menus";
import type { settingsSchema } from "@/features/load-balancing/protocol-settings";
import type { Operation } from "@/protocol/operation";

export type SettingsInput = z.input<typeof settingsSchema>;

export const next = ({ screen }: DiskScene): Promise<void> =>
  screen.dialog.getByRole("button", { name: "Next" }).click();

export const rowOf = ({ screen }: DiskScene, node: string): Locator =>
  screen.page.getByRole("row").filter({ has: screen.page.getByRole("rowheader", { name: node }) });

/** Opens New Web Farm and goes on to its port rules. */
export async function beginWizard(scene: DiskScene, name: string, address: string): Promise<void> {
  const { page, dialog } = scene.screen;
  await chooseCommand(page, "View", "Web Farms");
  await page.getByRole("heading", { name: /^Web farms of/ }).waitFor();
  await chooseCommand(page, "File", /New Application/);
  await dialog.getByRole("radio", { name: /^Web farm/ }).check();
  await next(scene);
  await dialog.getByLabel("Address for clients").waitFor();
  await dialog.getByLabel(/^Name/).fill(name);
  await dialog.getByLabel("Address for clients").fill(address);
  await next(scene);
}

export async function commandServer(
  scene: DiskScene,
  verb: "Drain" | "Resume" | "Remove",
  node: string,
): Promise<void> {
  await rowOf(scene, node).getByRole("button", { name: verb }).click();
  await scene.screen.commit(verb);
}

export const revisionOf = async ({ stand, clusterId }: DiskScene): Promise<number> =>
  (await stand.client.state()).clusters[clusterId]?.revision ?? 0;

export async function changeFarm(
  scene: DiskScene,
  name: string,
  settings: SettingsInput,
): Promise<Operation> {
  const { stand, clusterId } = scene;
  const expectedRevision = await revisionOf(scene);
  return stand.client.operate(
    { type: "farm.change", clusterId, resource: `${name}-Balancer`, expectedRevision, settings },
    { seconds: 240 },
  );
}

/** Deletes the only farm from the screen. Returns the lines on the hosts that still name it. */
export async function deleteFarm({ screen, stand }: DiskScene, address: string): Promise<string[]> {
  await screen.press("Delete Farm…");
  await screen.commit("Delete Farm");
  const commands = [
    "ip address",
    "nft list tables",
    "bridge fdb",
    "systemctl list-units --all",
    "ls /run/understudy-farms",
    "cibadmin --query --scope configuration",
  ];
  const outputs = await Promise.all(
    stand.lab.hosts.flatMap((host) => commands.map((each) => host.run(each.split(" ")))),
  );
  return outputs
    .flatMap((text) => text.split("\n"))
    .filter((line) => line.includes(address) || /farm-|^02:bf:/.test(line));
}
