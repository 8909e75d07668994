import { installCrashAndRemove } from "@/e2e/distributions/database-journey";
import { journey, SLOW } from "@/e2e/distributions/journey";
import { expect, test } from "@/e2e/stand";
import { engineSchema } from "@/features/database-replication/protocol";
import { servedBy } from "@/lab/stand/web-page";

test.use({ standName: "suse", labOptions: { suite: "suse", servers: 3, clusterPackages: ["alpha"] } });

test("stand-ins with zypper and firewalld become a cluster, fail over and are updated", async ({
  signedIn: page,
  stand,
}) => {
  test.setTimeout(1_500_000);
  const { cluster, dialog, button, ...steps } = journey(page, stand);
  await steps.joinAndAnalyse();

  await test.step("the subscription is left to the administrator", async () => {
    await expect(dialog.getByText(/which needs a subscription/)).toContainText("SUSEConnect -p sle-ha/16.0/");
    await expect(button(/install packages/i)).toBeHidden();
    await stand.lab.host("bravo").run(["zypper", "modifyrepo", "--enable", "sle-ha"]);
    await button("Analyse again").click(SLOW);
    await button("Install packages on bravo").click(SLOW);
  });

  await steps.createCluster();
  await steps.createWebApplication();
  await steps.crashOwner();
  await steps.installSecurityUpdate();
  for (const engine of engineSchema.options) await installCrashAndRemove(page, stand, cluster.id, engine);

  await test.step("removing the console's agent stops no service, and no failover", async () => {
    const [alpha, bravo] = [stand.lab.host("alpha"), stand.lab.host("bravo")];
    expect(await bravo.run(["cibadmin", "--query"])).toContain('provider="understudy"');
    const before = await bravo.run(["pidof", "nginx"]);
    for (const host of [alpha, bravo])
      await host.run(["zypper", "--non-interactive", "remove", "understudy-agent"], {
        timeoutMs: SLOW.timeout,
      });
    expect(await bravo.run(["pidof", "nginx"])).toBe(before);
    await servedBy(cluster.address, "bravo");
    await bravo.crash();
    await servedBy(cluster.address, "alpha");
  });
});
