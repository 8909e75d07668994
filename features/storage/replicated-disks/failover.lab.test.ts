import { expect, it } from "vitest";
import { setDiskScene } from "@/e2e/disk-scene";
import type { StorageScreen } from "@/e2e/storage-screen";
import { crashUnderWriter } from "@/lab/stand/crash-under-writer";
import { findOwner, waitProtected } from "@/lab/stand/disk-cluster";
import type { Stand } from "@/lab/stand/stand";

let stand: Stand;
let screen: StorageScreen;
let clusterId: string;

setDiskScene("failover", {}, (scene) => ({ stand, screen, clusterId } = scene));

it("two empty disks become one that follows its group, and a crash of its owner loses no acknowledged write", async () => {
  await screen.create("New Cluster Disk…");
  await screen.shows("Each server has its own disk, mirrored", "new-cluster-disk");
  await screen.press("New Replicated Disk…");
  for (const node of ["alpha", "bravo"]) {
    const choice = screen.dialog.getByLabel(`Disk or free space on ${node}`);
    expect(await choice.inputValue()).toBe("");
    await choice.selectOption(`/dev/disk/by-id/lab-${node}-own0`);
  }
  await screen.dialog.getByLabel("Mount point").fill("/etc/data");
  expect(await screen.dialog.getByRole("button", { name: "Create Disk" }).isDisabled()).toBe(true);
  await screen.dialog.getByLabel("Mount point").fill("/srv/data");
  await screen.dialog.getByLabel("Preferred owner").selectOption("bravo");
  await screen.commit("Create Disk");
  await screen.shows(/^protected$/, "disk-protected");
  expect((await findOwner(stand, "/srv/data")).owner.name).toBe("bravo");

  const { acknowledged, lost } = await crashUnderWriter(stand, "/srv/data", 500);
  expect(acknowledged).toBeGreaterThanOrEqual(500);
  expect(lost).toBe(0);
  await waitProtected(stand, clusterId);
}, 600_000);
