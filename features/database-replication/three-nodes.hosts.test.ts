import { expect, it, onTestFinished } from "vitest";
import { openStorageScreen } from "@/e2e/storage-screen";
import { DatabaseClient } from "@/features/database-replication/testing/database-client";
import { creationOf } from "@/features/database-replication/testing/database-scene";
import { makeCluster, openStand } from "@/lab/stand/stand";
import { groupAddress } from "@/lab/stand/web-cluster";

it("an empty PostgreSQL on three nodes survives the crash of a node and of a process, and names a standby that fails", async () => {
  const packages = { alpha: ["postgresql"], bravo: ["postgresql"], charlie: ["postgresql"] };
  const stand = await openStand({ name: `three-databases-${process.pid}`, servers: 3, packages });
  onTestFinished(() => stand.close());
  const { lab, client } = stand;
  await Promise.all(
    lab.hosts.map(async (host) => {
      await host.resizeDisk(2 ** 31);
      await host.run(["systemctl", "disable", "--now", "postgresql"], { timeoutMs: 60_000 });
    }),
  );
  const { id: clusterId } = await makeCluster(stand, {
    name: "three",
    hosts: lab.hosts.map(({ name }) => name),
  });
  const shop = new DatabaseClient("postgresql", "Shop", groupAddress(lab), "", lab.host("charlie"));
  const create = () => client.operate(creationOf(shop, clusterId), { seconds: 240 });
  await lab.host("bravo").writeFile("/etc/fstab", "/dev/sdz /var/lib/postgresql ext4 noauto\n");
  await expect(create()).rejects.toThrow(/fstab of bravo, but is not mounted/);
  await lab.host("bravo").writeFile("/etc/fstab", "");
  await create();
  const primaryOf = (timeline: string) =>
    client.waitForState(`two standbys on timeline ${timeline}`, 120, ({ clusters }) => {
      const database = clusters[clusterId]?.databases[0];
      const ready = database?.copies.filter(
        ({ canTakeOver, report }) => canTakeOver && report?.timeline === timeline,
      );
      return ready?.length === 2 && database?.primary ? lab.host(database.primary) : undefined;
    });

  const first = await primaryOf("2");
  await shop.seed(first);
  await shop.write(100);
  await first.crash();
  const second = await primaryOf("3");
  await shop.write(100);
  await second.run(["sh", "-c", "kill -KILL $(head -1 /var/lib/postgresql/*/main/postmaster.pid)"]);
  const third = await primaryOf("4");
  expect((await shop.takeLoss()).rows).toBe(0);

  // The later standby, so that the dialog cannot be right by taking the first.
  const broken = lab.host(third.name === "charlie" ? "bravo" : "charlie");
  await broken.run(["sh", "-c", "echo 'mistake = 1' | tee -a /etc/postgresql/*/main/postgresql.conf"]);
  for (const type of ["node.stop-service", "node.start-service"] as const)
    await client.operate({ type, clusterId, node: broken.name });
  const screen = await openStorageScreen(stand, clusterId);
  onTestFinished(() => screen.close());
  await screen.page.goto(`${stand.console.url}/clusters/${clusterId}`);
  await screen.shows(`${broken.name} could not rejoin`, "database-standby-fails");
  await screen.press("Rebuild Standby…");
  expect(await screen.dialog.getByRole("combobox").inputValue()).toBe(broken.name);
}, 900_000);
