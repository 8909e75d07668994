import { expect, it, onTestFinished } from "vitest";
import { DatabaseScene } from "@/features/database-replication/testing/database-scene";
import { makeCluster, openStand } from "@/lab/stand/stand";

it("the set-up installs the engines on Debian, but only on request", { timeout: 900_000 }, async () => {
  const stand = await openStand({ name: `database-install-${process.pid}`, servers: 3 });
  onTestFinished(() => stand.close(), 120_000);
  const scene = new DatabaseScene(stand);
  for (const node of scene.nodes) await node.resizeDisk(3 * 2 ** 30);
  scene.clusterId = (await makeCluster(stand, { name: "databases", hosts: ["alpha", "bravo"] })).id;
  await expect(scene.setUp()).rejects.toThrow(/is missing or too old on alpha/);
  const bravo = stand.lab.host("bravo");
  for (const folder of ["/var/lib/postgresql", "/var/lib/postgresql/15"]) {
    await bravo.writeFile("/etc/fstab", `/dev/sdz ${folder} ext4 noauto\n`);
    await expect(scene.setUp({ install: true })).rejects.toThrow(/fstab of bravo, but is not mounted/);
  }
  await bravo.writeFile("/etc/fstab", "");
  await scene.setUp({ install: true });
  await scene.settled(scene.nodes[0]);
});
