import { mkdir, writeFile } from "node:fs/promises";
import { afterAll, afterEach, beforeAll, beforeEach } from "vitest";
import { openStorageScreen, type StorageScreen } from "@/e2e/storage-screen";
import type { LabOptions } from "@/lab/open-lab";
import { makeDiskCluster } from "@/lab/stand/disk-cluster";
import { openStand, type Stand } from "@/lab/stand/stand";

export interface DiskScene {
  stand: Stand;
  clusterId: string;
  screen: StorageScreen;
}

/**
 * For the tests of one file: alpha and bravo as a cluster on hosts with their own kernel, and a browser on its Storage page. A
 * failed test leaves a screenshot and the hosts' journals in test-results/.
 */
export function setDiskScene(
  name: string,
  options: LabOptions,
  ready: (scene: DiskScene) => unknown,
  makeCluster = makeDiskCluster,
): void {
  let stand: Stand | undefined;
  let screen: StorageScreen | undefined;
  let urlAtStart: string | undefined;
  beforeAll(async () => {
    stand = await openStand({ name: `${name}-${process.pid}`, servers: 2, kernel: "uml", ...options });
    const clusterId = await makeCluster(stand, "disks");
    screen = await openStorageScreen(stand, clusterId);
    await ready({ stand, clusterId, screen });
  });
  beforeEach(() => {
    urlAtStart = screen?.page.url();
  });
  afterEach(async ({ task }) => {
    if (task.result?.state !== "fail") return;
    const folder = `test-results/failed-${name}-${task.id.split("_").at(-1)}`;
    await mkdir(folder, { recursive: true });
    await screen?.page.screenshot({ path: `${folder}/screen.png` });
    for (const host of stand?.lab.hosts ?? [])
      await writeFile(
        `${folder}/${host.name}.log`,
        await host.run(["journalctl", "--no-pager", "--lines=3000"]).catch(String),
      );
    // The next test must not fail because this one ended on another page.
    if (urlAtStart) await screen?.page.goto(urlAtStart);
  });
  afterAll(async () => {
    await screen?.close();
    await stand?.close();
  });
}
