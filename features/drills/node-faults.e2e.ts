import { seen } from "@/e2e/seen";
import { expect, locate, test, waitHealthy } from "@/e2e/stand";
import { verdictOf } from "@/features/drills/protocol";
import { until } from "@/lab/stand/until";
import { servedBy } from "@/lab/stand/web-page";

test("the cable of the owner comes back by itself at its time, though its agent has ended midway; a promise that was not kept is called so", async ({
  signedIn: page,
  stand,
  webCluster,
}) => {
  const clusterId = webCluster.id;
  const owner = (await locate(stand, "alpha", "Web-Server"))[0] ?? "";
  const host = stand.lab.host(owner);
  const isUp = async () => /state UP/.test(await host.run(["ip", "link", "show", "eth0"]));
  const routes = await host.run(["ip", "route"]);
  const id = crypto.randomUUID();
  await stand.client.call("requestOperation", {
    body: {
      id,
      type: "drill.run",
      clusterId,
      plan: {
        failure: { kind: "cable-pulled", node: owner, network: "public", seconds: 8 },
        probes: [{ group: "Web", address: webCluster.address, port: 80 }],
        promisedMs: 100,
      },
    },
  });
  await until("the cable is pulled", 30, async () => !(await isUp()));
  await host.run(["systemctl", "stop", "understudy-agent"]);
  try {
    await until("the cable is back", 15, isUp);
    expect((await host.exec(["systemctl", "is-active", "understudy-agent"])).stdout.trim()).toBe("inactive");
    await until("its routes are back", 5, async () => {
      const now = await host.run(["ip", "route"]);
      return routes.split("\n").every((route) => now.includes(route.trim()));
    });
  } finally {
    await host.run(["systemctl", "start", "understudy-agent"]);
  }
  let last = "";
  const ended = await until(
    () => `the drill ends (${last})`,
    90,
    async () => {
      const operation = await stand.client.call("getOperation", { params: { id } });
      last = operation.steps.at(-1)?.title.fallback ?? "";
      return operation.state !== "running" && operation.state !== "accepted" && operation;
    },
  );
  expect(ended).toMatchObject({ state: "succeeded" });
  const { drill } = await stand.client.call("getDrill", { params: { id: clusterId, drill: id } });
  expect(verdictOf(drill)).toBe("exceeded");
  expect(drill.measure?.probes[0]?.outageMs).toBeGreaterThan(100);
  await page.goto(`${webCluster.url}/drills/${id}`);
  await expect(page.getByText(/^Outage too long: .*, limit 0\.1 s\.$/)).toBeVisible();
  await seen(page, "drill-not-kept");
  await page.goto(stand.console.url);
  const heading = page.locator("main li > details > summary").filter({ hasText: /drill/i }).first();
  await expect(heading.locator(".text-warn")).toContainText(/\d s/);
  await heading.scrollIntoViewIfNeeded();
  await seen(page, "drill-not-kept-dashboard");
  await servedBy(webCluster.address, (await locate(stand, "alpha", "Web-Server"))[0] ?? "");
  expect((await host.exec(["ls", "/run/understudy/fault.json"])).code).not.toBe(0);
  await waitHealthy(stand, webCluster);
});

test("a node crashes in a drill while a client downloads: the other takes over, and the download arrives whole", async ({
  stand,
  webCluster,
}) => {
  test.setTimeout(300_000);
  const clusterId = webCluster.id;
  await stand.client.operate({ type: "fencing.test", clusterId, device: "power-switch" });
  const owner = (await locate(stand, "alpha", "Web-Server"))[0] ?? "";
  const other = stand.lab.host(owner === "alpha" ? "bravo" : "alpha");
  for (const name of ["alpha", "bravo"])
    await stand.lab.host(name).run(["sh", "-c", "seq 1 6000000 >/var/www/html/long.txt"]);
  const client = stand.lab.host("charlie");
  // 47 MB: of a smaller one all could be in the client's kernel when the node crashes.
  const again = ["--retry", "60", "--retry-delay", "1", "--retry-all-errors"];
  const stuck = ["--connect-timeout", "2", "--speed-limit", "1", "--speed-time", "2"];
  const download = client.exec(
    [
      ...["curl", "--no-progress-meter", "--fail", "--limit-rate", "4M", ...again, ...stuck],
      ...["--output", "/tmp/long.txt", `http://${webCluster.address}/long.txt`],
    ],
    { timeoutMs: 180_000 },
  );
  await until(
    "the download has begun",
    20,
    async () => (await client.exec(["test", "-s", "/tmp/long.txt"])).code === 0,
  );
  const drilled = await stand.client.operate(
    {
      type: "drill.run",
      clusterId,
      confirmName: owner,
      plan: {
        failure: { kind: "node-crash", node: owner },
        probes: [{ group: "Web", address: webCluster.address, port: 80 }],
        promisedMs: 60_000,
      },
    },
    { seconds: 200 },
  );
  const said = await download;
  expect([said.code, said.stderr]).toEqual([0, expect.stringContaining("retry")]);
  const sum = async (host: typeof client, path: string) =>
    (await host.run(["sha256sum", path])).split(" ")[0];
  expect(await sum(client, "/tmp/long.txt")).toBe(await sum(other, "/var/www/html/long.txt"));
  expect(await locate(stand, other.name, "Web-Server")).toEqual([other.name]);
  const { drill, incidents } = await stand.client.call("getDrill", {
    params: { id: clusterId, drill: drilled.id },
  });
  expect(["passed", "untrusted"]).toContain(verdictOf(drill));
  expect(incidents.map(({ subject, outcome }) => [subject, outcome])).toContainEqual([owner, "failed-over"]);
  await waitHealthy(stand, webCluster);
});
