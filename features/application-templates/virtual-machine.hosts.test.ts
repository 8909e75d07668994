import { readFile } from "node:fs/promises";
import { beforeAll, expect, it, vi } from "vitest";
import { type DiskScene, setDiskScene } from "@/e2e/disk-scene";
import type { TemplateId } from "@/features/application-templates/templates/all";
import {
  answer,
  copyToDisk,
  crashOwner,
  DISK,
  install,
  moveAway,
  onNodes,
  page,
  removeWithoutTraces,
  sceneOptions,
  slow,
} from "@/features/application-templates/testing/application-scene";
import { type Fields, fillWizard, followAdvice } from "@/features/application-templates/testing/fill-wizard";

vi.setConfig({ testTimeout: 600_000 });
let scene: DiskScene;
setDiskScene("machines", { ...sceneOptions, sharedDisks: 2 }, (ready) => {
  scene = ready;
});

const guest = () => scene.stand.lab.host("alpha").addresses.spare.replace(/\d+$/, "99");
const bootId = () => answer(scene, page(guest(), /^[0-9a-f-]{36}$/m));

beforeAll(async () => {
  const { lab } = scene.stand;
  await lab.addSpareNetwork();
  await install(scene, ["libvirt-daemon-system", "qemu-system-x86", "openssh-server", "busybox-static"]);
  await lab.host("alpha").offer(["linux-image-cloud-amd64"]);
  const script = await readFile(new URL("testing/make-guest.sh", import.meta.url), "utf8");
  await onNodes(scene, async (host) => {
    await host.writeFile("/root/make-guest.sh", script, 0o755);
    await host.run(["/root/make-guest.sh", guest()], slow);
    await host.run(["ssh-keygen", "-t", "ed25519", "-N", "", "-f", "/root/.ssh/id_ed25519"]);
    await host.writeFile("/root/.ssh/config", "StrictHostKeyChecking accept-new\n");
    await host.run(["systemctl", "enable", "--now", "ssh"]);
  });
});

async function allowSsh(from: string, to: string): Promise<void> {
  const key = await scene.stand.lab.host(from).run(["cat", "/root/.ssh/id_ed25519.pub"]);
  await scene.stand.lab.host(to).writeFile("/root/.ssh/authorized_keys", key, 0o600);
}

const openWizard = (template: TemplateId, settings: Fields) =>
  fillWizard(scene, { template, name: "Guest", address: guest(), settings: { Port: "80", ...settings } });

/** Creates the machine; moves it, crashes its node and removes it. What it wrote to its disk is always there. */
async function tryMachine(onMove: "keeps running" | "restarts"): Promise<void> {
  const write = (text: string) => answer(scene, page(`${guest()}/cgi-bin/disk?${text}`, RegExp(`^${text}$`)));
  const read = () => answer(scene, page(`${guest()}/cgi-bin/disk`, /^[a-z]+$/));
  await scene.screen.commit("Create");
  const first = await bootId();
  await write("teapot");
  await moveAway(scene, "Guest");
  const moved = await bootId();
  expect(moved === first ? "keeps running" : "restarts").toBe(onMove);
  expect(await read()).toBe("teapot");
  await write("kettle");
  await crashOwner(scene, "Guest");
  expect(await bootId()).not.toBe(moved);
  expect(await read()).toBe("kettle");
  await removeWithoutTraces(scene, "Guest");
  await onNodes(scene, async (host) =>
    expect(await host.run(["virsh", "list", "--all"])).not.toContain("guest"),
  );
}

it("a machine on a LUN needs SSH both ways, migrates live and survives a crash", async () => {
  const { screen } = scene;
  await allowSsh("alpha", "bravo");
  await openWizard("liveMachine", { "Configuration file": "/srv/guest/lun.xml" });
  await screen.shows(/needs SSH from bravo to alpha .*Permission denied/, "application-ssh");
  expect(await screen.dialog.textContent()).not.toContain("from alpha to bravo");
  expect(await screen.dialog.getByRole("button", { name: "Next" }).isEnabled()).toBe(false);
  await allowSsh("bravo", "alpha");
  await followAdvice(scene);
  await tryMachine("keeps running");
});

it("a machine with its image on a cluster disk restarts when it moves, and survives a crash", async () => {
  await install(scene, ["psmisc", "kmod"]);
  await openWizard("virtualMachine", {
    "Configuration file": "/srv/guest/image.xml",
    "Where is its data": "disk",
    Device: DISK,
    "Mounted at": "/srv/images",
  });
  await followAdvice(scene);
  await copyToDisk(scene, "/srv/images");
  await tryMachine("restarts");
});
