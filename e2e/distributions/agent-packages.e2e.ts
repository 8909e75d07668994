import { SLOW } from "@/e2e/distributions/journey";
import { updateAgentsWithRollback } from "@/e2e/distributions/update-agents";
import { expect, test } from "@/e2e/stand";
import { makeWebCluster } from "@/lab/stand/stand";
import { servedBy } from "@/lab/stand/web-page";

test.use({ standName: "el-agents", labOptions: { suite: "el", servers: 2 } });

test("stand-ins with dnf roll back and update their agents, and fail over without them", async ({
  signedIn: page,
  stand,
}) => {
  test.setTimeout(840_000);
  const [alpha, bravo] = [stand.lab.host("alpha"), stand.lab.host("bravo")];
  const onBoth = (...argv: string[]) =>
    Promise.all([alpha, bravo].map((host) => host.run(argv, { timeoutMs: SLOW.timeout })));
  await onBoth("firewall-cmd", "--add-service=high-availability", "--add-service=http");
  const cluster = await makeWebCluster(stand, {
    name: "webpair",
    hosts: ["alpha", "bravo"],
    fastAgents: true,
  });
  await updateAgentsWithRollback(page, stand, cluster);

  await test.step("removing the console's agent stops no service", async () => {
    expect(await alpha.run(["cibadmin", "--query"])).toContain('provider="understudy"');
    await servedBy(cluster.address, "alpha");
    const before = await alpha.run(["pidof", "nginx"]);
    await onBoth("dnf", "remove", "--assumeyes", "understudy-agent");
    expect(await alpha.run(["pidof", "nginx"])).toBe(before);
    await alpha.crash();
    await servedBy(cluster.address, "bravo");
  });
});
