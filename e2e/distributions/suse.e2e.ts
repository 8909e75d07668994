import { journey, SLOW } from "@/e2e/distributions/journey";
import { expect, test } from "@/e2e/stand";

test.use({ standName: "suse", labOptions: { suite: "suse", servers: 2, clusterPackages: ["alpha"] } });

test("stand-ins with zypper and firewalld become a cluster, fail over and are updated", async ({
  signedIn: page,
  stand,
}) => {
  test.setTimeout(840_000);
  const { dialog, button, ...steps } = journey(page, stand);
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
});
