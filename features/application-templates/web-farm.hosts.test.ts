// Runs alone: three hosts with their own kernel time out beside another lab.
import { expect, it, vi } from "vitest";
import { type DiskScene, setDiskScene } from "@/e2e/disk-scene";
import {
  answer,
  crashOwner,
  install,
  moveAway,
  onNodes,
  ownerOf,
  page,
  removeWithoutTraces,
  sceneOptions,
  slow,
} from "@/features/application-templates/testing/application-scene";
import { createApplication } from "@/features/application-templates/testing/create-application";
import { fillWizard, finishWizard } from "@/features/application-templates/testing/fill-wizard";
import { triedApplication } from "@/features/application-templates/testing/tried-applications";
import { findOwner, makeReplicatedDisk, makeVolumes, waitProtected } from "@/lab/stand/disk-cluster";
import { groupAddress } from "@/lab/stand/web-cluster";

vi.setConfig({ testTimeout: 1_800_000 });
const ofNodes = ["postgresql", "psmisc", "kmod", "apache2", "wget"];
const packages = { alpha: ofNodes, bravo: ofNodes };

let scene: DiskScene;
setDiskScene("farm", { ...sceneOptions, kernel: "uml", packages }, (ready) => {
  scene = ready;
});

/** After a failover, NFS gives its clients up to 90 s to reclaim their locks. */
const WAIT_SECONDS = 200;
const address = (of: "files" | "orders" | "shop") =>
  groupAddress(scene.stand.lab, { files: 20, orders: 21, shop: 22 }[of]);
const store = (file: string, input: string) =>
  scene.stand.lab
    .host("charlie")
    .run(["dd", `of=/mnt/${file}`, "conv=fsync"], { input, timeoutMs: WAIT_SECONDS * 1000 });

it("an NFS share joins a replicated disk, and its client stays mounted when it moves", async () => {
  const { stand, clusterId } = scene;
  await install(scene, ["nfs-kernel-server"]);
  await install(scene, ["nfs-common"], ["charlie"]);
  await onNodes(scene, (host) => makeVolumes(host, { files: 128 }));
  await makeReplicatedDisk(stand, {
    clusterId,
    name: "Files",
    device: "/dev/lab/files",
    mountPoint: "/srv/nfs",
  });
  await (await findOwner(stand, "/srv/nfs")).owner.run(["chmod", "777", "/srv/nfs"]);
  await fillWizard(scene, {
    template: "nfs",
    name: "Pages",
    address: address("files"),
    settings: { Clients: stand.lab.gateway.replace(/\d+$/, "0/24"), "Where is its data": "group:Files" },
  });
  await finishWizard(scene);
  await stand.lab.host("charlie").run(["mount", `${address("files")}:/srv/nfs`, "/mnt"], slow);
  await store("before", "written before");
  await waitProtected(stand, clusterId);
  await moveAway(scene, "Files");
  await store("after", " and after");
  const { owner } = await findOwner(stand, "/srv/nfs");
  expect(await owner.run(["cat", "/srv/nfs/before", "/srv/nfs/after"])).toBe("written before and after");
});

it("every server of a farm shows the share's page with the database's rows, also after a crash", async () => {
  const database = triedApplication("postgresql");
  await createApplication(scene, database, "Orders", address("orders"));
  await scene.stand.lab.host("charlie").run(database.writes?.(address("orders")) ?? [], slow);
  await install(scene, ["libapache2-mod-php", "php-pgsql"]);
  const rows = `pg_query(pg_connect("host=${address("orders")} user=postgres"), "select item from orders")`;
  await store("index.php", `<?php echo pg_fetch_result(${rows}, 0, 0), " from ", gethostname();`);
  await fillWizard(scene, {
    template: "webFarm",
    name: "Shop",
    address: address("shop"),
    settings: { Database: "Orders", "Where are its pages": `${address("files")}:/srv/nfs` },
  });
  await finishWizard(scene);
  const allAnswer = async () => {
    await answer(scene, page(address("shop"), /^teapot from/), WAIT_SECONDS);
    await onNodes(scene, ({ name, addresses }) =>
      answer(scene, page(addresses.public, new RegExp(`^teapot from ${name}`)), WAIT_SECONDS),
    );
  };
  await allAnswer();
  // The worst crash: one node has everything.
  for (const group of ["Files", "Orders"])
    if ((await ownerOf(scene, group)) !== (await ownerOf(scene, "Shop"))) await moveAway(scene, group);
  await crashOwner(scene, "Shop");
  await allAnswer();
  await store("last", "the client is still mounted");
});

it("farm, database and share are removed without traces", async () => {
  const { stand, clusterId } = scene;
  await removeWithoutTraces(scene, "Shop", "Shop-Servers", "Orders");
  await stand.lab.host("charlie").run(["umount", "/mnt"], slow);
  await stand.client.operate({ type: "group.take-offline", clusterId, group: "Files" }, { seconds: 300 });
  for (const part of ["Check", "Address", "Share", "Server"])
    await stand.client.operate({ type: "resource.delete", clusterId, resource: `Pages-${part}` });
  await onNodes(scene, async (host) => {
    expect(await host.run(["ss", "-Hlnt", "sport = :2049"])).toBe("");
    expect(await host.run(["cat", "/proc/mounts"])).not.toContain("/dev/drbd");
  });
});
