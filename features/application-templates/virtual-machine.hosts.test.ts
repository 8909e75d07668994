import { readFile } from "node:fs/promises";
import { beforeAll, expect, it } from "vitest";
import { type DiskScene, setDiskScene } from "@/e2e/disk-scene";
import {
  answer,
  crashOwner,
  install,
  moveAway,
  onNodes,
  page,
  removeWithoutTraces,
  sceneOptions,
  slow,
} from "@/features/application-templates/testing/application-scene";
import { fillWizard, followAdvice } from "@/features/application-templates/testing/fill-wizard";
import { extraPackages } from "@/lab/bench-packages";

let scene: DiskScene;
setDiskScene("machines", sceneOptions, (ready) => {
  scene = ready;
});

const guest = () => scene.stand.lab.host("alpha").addresses.spare.replace(/\d+$/, "99");
const bootId = () => answer(scene, page(guest(), /^[0-9a-f-]{36}$/m));

beforeAll(async () => {
  const { lab } = scene.stand;
  await lab.addSpareNetwork();
  await install(scene, ["libvirt-daemon-system", "qemu-system-x86", "openssh-server", "busybox-static"]);
  await install(scene, ["curl"], ["charlie"]);
  const files = await extraPackages(["linux-image-cloud-amd64"], console.log);
  const kernel = await readFile(files.find((file) => /linux-image-\d/.test(file)) ?? "", "base64");
  const script = await readFile(new URL("testing/make-guest.sh", import.meta.url), "utf8");
  const keys = await onNodes(scene, async (host) => {
    await host.run(["sh", "-c", "base64 --decode >/root/kernel.deb"], { input: kernel });
    await host.writeFile("/root/make-guest.sh", script, 0o755);
    await host.run(["/root/make-guest.sh", guest()], slow);
    await host.run(["ssh-keygen", "-t", "ed25519", "-N", "", "-f", "/root/.ssh/id_ed25519"]);
    await host.writeFile("/root/.ssh/config", "StrictHostKeyChecking accept-new\n");
    await host.run(["systemctl", "enable", "--now", "ssh"]);
    return host.run(["cat", "/root/.ssh/id_ed25519.pub"]);
  });
  await onNodes(scene, (host) => host.writeFile("/root/.ssh/authorized_keys", keys.join(""), 0o600));
});

it.each([
  { template: "liveMachine", onMove: "keeps running" },
  { template: "virtualMachine", onMove: "restarts" },
] as const)(
  "$template $onMove when it moves, survives a crash, and leaves no traces",
  { timeout: 600_000 },
  async ({ template, onMove }) => {
    await fillWizard(scene, {
      ...{ template, name: "Guest", addresses: { Address: guest() } },
      settings: {
        "Configuration file": "/srv/guest/guest.xml",
        Port: "80",
        ...(template === "virtualMachine" && { "Where is its data": "nowhere" }),
      },
    });
    await followAdvice(scene);
    await scene.screen.commit("Create");
    const first = await bootId();
    await moveAway(scene, "Guest");
    const moved = await bootId();
    expect(moved === first ? "keeps running" : "restarts").toBe(onMove);
    await crashOwner(scene, "Guest");
    expect(await bootId()).not.toBe(moved);
    await removeWithoutTraces(scene, "Guest");
    await onNodes(scene, async (host) =>
      expect(await host.run(["virsh", "list", "--all"])).not.toContain("guest"),
    );
  },
);
