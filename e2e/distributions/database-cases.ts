import type { Page } from "@playwright/test";
import { databaseJourney } from "@/e2e/distributions/database-journey";
import { test as base, expect, type Stand } from "@/e2e/stand";
import type { Engine } from "@/features/database-replication/protocol";
import { asAdministrator } from "@/features/database-replication/testing/database-client";
import { makeCluster } from "@/lab/stand/stand";

/** With a cluster of alpha and bravo. The firewalls admit only the cluster's own traffic. */
export const test = base.extend<object, { clusterId: string }>({
  clusterId: [
    async ({ stand }, use) => {
      for (const name of ["alpha", "bravo", "charlie"]) {
        const host = stand.lab.host(name);
        await host.resizeDisk(3 * 2 ** 30);
        for (const scope of [[], ["--permanent"]])
          await host.run(["firewall-cmd", ...scope, "--add-service=high-availability"], {
            timeoutMs: 120_000,
          });
      }
      await use((await makeCluster(stand, { name: "databases", hosts: ["alpha", "bravo"] })).id);
    },
    { scope: "worker", timeout: 600_000 },
  ],
});

/** From nodes without the engine, through a crash, to ordinary databases without a trace of the replication. */
export async function installCrashAndRemove(
  page: Page,
  stand: Stand,
  clusterId: string,
  engine: Engine,
): Promise<void> {
  const steps = databaseJourney(page, stand, clusterId, engine);
  await steps.installAndCreate();
  await steps.crashPrimary();
  await steps.remove();
  for (const node of [stand.lab.host("alpha"), stand.lab.host("bravo")]) {
    await node.run(["systemctl", "start", engine], { timeoutMs: 120_000 });
    const open = engine === "mariadb" ? "use shop;" : "\\c shop";
    const deleted = await asAdministrator(node, engine, `${open}\ndelete from orders returning id`);
    expect(deleted.split("\n")).toEqual(
      expect.arrayContaining([...steps.application.acknowledged.keys()].map(String)),
    );
    await node.run(["systemctl", "stop", engine], { timeoutMs: 120_000 });
    const traces = "grep -s understudy /var/lib/pgsql/data/*.conf; ls /etc/my.cnf.d /var/lib/pgsql";
    expect((await node.exec(["sh", "-c", traces])).stdout).not.toMatch(/understudy|left-cluster|\.own-/);
  }
}
