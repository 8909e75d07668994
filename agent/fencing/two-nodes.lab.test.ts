import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import type { LabHost } from "@/lab/lab";
import { makeWebCluster, openStand, type Stand, type WebCluster } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";
import { fetchPage } from "@/lab/stand/web-page";
import { SwitchControl } from "@/lab/switch-control";

let stand: Stand;
let cluster: WebCluster;

beforeAll(async () => {
  stand = await openStand({ name: `two-nodes-${process.pid}`, servers: 2 });
  cluster = await makeWebCluster(stand, { name: "webpair", hosts: ["alpha", "bravo"] });
});
afterAll(() => stand?.close());
beforeEach(async () => void (await healthy()));

/** Waits until both nodes are online and the page is served. Returns the DC. */
const healthy = () =>
  until("both nodes are online", 180, async () => {
    for (const host of stand.lab.hosts) await host.run(["systemctl", "is-active", "pacemaker"]);
    const { state, dc } = (await stand.client.state()).clusters[cluster.id] ?? {};
    return state === "up" && (await fetchPage(cluster.address)) !== undefined && dc;
  });

/** Slows Corosync down for some seconds, so that the controller's updates of the CIB are still pending when it decides. */
async function slowDownCorosync(host: LabHost): Promise<void> {
  const pid = (await host.run(["systemctl", "show", "--value", "-p", "MainPID", "corosync"])).trim();
  const script = `for (1..200) {
    kill "STOP", ${pid}; select undef, undef, undef, 0.03; kill "CONT", ${pid}; select undef, undef, undef, 0.001 }`;
  await host.run(["systemd-run", "perl", "-e", script]);
}

it("a controller that sleeps after the DC crashed is woken, survives the signal and fences", async () => {
  // Whether it sleeps is a race.
  await until("the controller slept and was woken", 400, async () => {
    const dc = await healthy();
    const survivor = stand.lab.host(dc === "alpha" ? "bravo" : "alpha");
    const controller = () => survivor.run(["pidof", "pacemaker-controld"]);
    const before = await controller();
    await slowDownCorosync(survivor);
    await stand.lab.host(dc).crash();
    await until(`fencing restarts ${dc}`, 60, () => stand.lab.host(dc).running());
    expect.soft(await controller()).toBe(before);
    return (await survivor.run(["journalctl", "-u", "understudy-agent"])).includes(
      "woke Pacemaker's controller",
    );
  });
}, 600_000);

it("two nodes that switched each other off are both running again after two boots", async () => {
  const power = new SwitchControl(stand.lab);
  const began = Number(process.hrtime.bigint()) / 1e6;
  const switched = async (action: string) =>
    (await power.doneSince(began)).filter((done) => done.action === action).map(({ plug }) => plug);
  // Much slower than the head start of 2 s.
  await power.behave({ delayMs: 4500 });
  await stand.lab.partition(["alpha"]);
  await until("both were switched off", 60, async () => (await switched("off")).length === 2);
  // This drops a pending "on", so that the test decides which node starts first.
  await power.behave({});
  await power.press("bravo", "on");

  await until("bravo switches alpha on", 120, () => stand.lab.host("alpha").running());
  for (const host of stand.lab.hosts)
    await until(`${host.name} waits for the other node`, 120, async () =>
      (await host.run(["crm_mon", "-1"])).includes("WITHOUT quorum"),
    );
  expect(await fetchPage(cluster.address)).toBeUndefined();
  await stand.lab.heal();
  await healthy();
  expect(await switched("off")).toHaveLength(2);
  const events = await stand.client.call("listEvents", { query: { clusterId: cluster.id, limit: "200" } });
  expect(events.filter(({ kind }) => kind === "switched-on")).toMatchObject([
    { node: "alpha", reporter: "bravo" },
  ]);
}, 600_000);
