import { journey, SLOW } from "@/e2e/distributions/journey";
import { expect, test } from "@/e2e/stand";

test.use({ standName: "ubuntu", labOptions: { suite: "ubuntu", servers: 2, clusterPackages: ["alpha"] } });

test("stand-ins with Ubuntu's packages, ufw and Node 12 become a cluster and fail over", async ({
  signedIn: page,
  stand,
}) => {
  test.setTimeout(840_000);
  const { dialog, button, ...steps } = journey(page, stand);
  await steps.joinAndAnalyse();
  await expect(dialog.getByText(/missing: .*resource-agents-base, resource-agents-extra/)).toHaveCount(1);
  await button("Install packages on bravo").click(SLOW);
  await steps.createCluster();
  await steps.createWebApplication();
  await steps.crashOwner();
  for (const host of stand.lab.hosts) expect(await host.run(["node", "--version"])).toMatch(/^v12\./);
});
