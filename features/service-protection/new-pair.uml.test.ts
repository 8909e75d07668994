import { randomUUID } from "node:crypto";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { outcomeOf } from "@/features/service-protection/testing/outcome";
import { Writer } from "@/features/service-protection/testing/writer";
import type { LabHost } from "@/lab/lab";
import { plainPair, setUpPlainPair } from "@/lab/plain-server/plain-pair";
import { setUpTickets, ticketsLedger } from "@/lab/plain-server/tickets";
import { waitProtected } from "@/lab/stand/disk-cluster";
import { openStand, type Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";
import { groupAddress } from "@/lab/stand/web-cluster";
import { addressResource } from "@/protocol/address-resource";
import type { PhraseCode } from "@/protocol/phrase";
import { isInSubnet } from "@/protocol/subnet";

const WATCHDOG_DROP_IN = "/etc/systemd/system/corosync.service.d/watchdog-understudy.conf";

let stand: Stand;
let alpha: LabHost;
let bravo: LabHost;
let servers: { serverId: string; standbyServerId: string };
let writer: Writer;
let firstProcess: string;

const processOfService = () => alpha.run(["systemctl", "show", "--property=InvocationID", "tickets"]);

beforeAll(async () => {
  stand = await openStand({ name: `new-pair-${process.pid}`, ...plainPair });
  [alpha, bravo] = [stand.lab.host("alpha"), stand.lab.host("bravo")];
  servers = await setUpPlainPair(stand, [setUpTickets]);
  firstProcess = await processOfService();
  writer = new Writer(ticketsLedger, alpha.addresses.public);
}, 900_000);

afterAll(async () => {
  writer?.stop();
  await stand?.close();
}, 120_000);

async function protect(changes: object = {}): Promise<string> {
  const body = {
    id: randomUUID(),
    type: "service.protect-on-new-pair" as const,
    services: ["tickets.service"],
    folders: ["/opt/tickets/data"],
    address: groupAddress(stand.lab),
    sizeMib: 200,
    lastCopySeconds: 60,
    ...servers,
    ...changes,
  };
  return (await stand.client.call("requestOperation", { body })).id;
}

const ended = (id: string) => until("the operation ends", 600, () => outcomeOf(stand, id));

async function reaches(id: string, step: PhraseCode): Promise<void> {
  const hasBegun = async () =>
    (await stand.client.call("getOperation", { params: { id } })).steps.some(
      ({ title }) => title.code === step,
    );
  expect(await until(`${step} begins`, 600, async () => (await outcomeOf(stand, id)) ?? hasBegun())).toBe(
    true,
  );
}

async function isUndone(id: string): Promise<void> {
  expect(await ended(id)).not.toMatch(/^succeeded|Not rolled back/);
  expect((await stand.client.state()).clusters).toEqual({});
  for (const host of [alpha, bravo]) {
    expect((await host.exec(["systemctl", "is-active", "corosync", "sbd"])).stdout).not.toMatch(/^active/m);
    expect(await host.run(["losetup", "--all"])).toBe("");
  }
  expect((await bravo.exec(["test", "-e", "/etc/tickets.env"])).code).toBe(1);
  expect(await writer.lostAt(alpha.addresses.public)).toEqual([]);
  expect(await processOfService()).toBe(firstProcess);
}

/** The link stays up. The service moves to bravo; a disk that is replicated over that cable stays mounted, and a row says why. */
async function cutClientsCable(clusterId: string): Promise<void> {
  const { client, lab } = stand;
  const { networks = {} } = (await client.state()).clusters[clusterId] ?? {};
  const network = Object.values(networks).find(({ subnet }) => isInSubnet(lab.gateway, subnet))?.name ?? "";
  const place = { kind: "file", folder: "/var/lib/understudy-disks" } as const;
  const disks = ["alpha", "bravo"].map((node) => ({ node, place }));
  const disk = { name: "Near", owner: "alpha", mountPoint: "/srv/near", sizeMib: 200, network, disks };
  await client.operate({ type: "replicated-disk.create", clusterId, ...disk }, { seconds: 400 });
  const resource = addressResource("Near-Address", groupAddress(lab, 1));
  await client.operate({ type: "resource.create", clusterId, group: "Near", resource });
  await waitProtected(stand, clusterId);
  expect(await writer.lostAt(groupAddress(lab))).toEqual([]);
  const stopsOfNear = async () =>
    (await alpha.run(["journalctl", "--unit=pacemaker"])).match(/stop operation for Near/g)?.length ?? 0;
  const stops = await stopsOfNear();

  await alpha.unplug("public");
  await until("bravo has the address", 240, async () =>
    (await bravo.run(["ip", "address"])).includes(`${groupAddress(lab)}/`),
  );
  expect(await writer.lostAt(groupAddress(lab))).toEqual([]);
  await client.waitForState("the top row says why Near stays", 60, ({ clusters }) => {
    const [row] = clusters[clusterId]?.attention.filter(({ causedBy }) => !causedBy) ?? [];
    return (
      row?.phrase.fallback === `The network ${network} is down on alpha.` &&
      row.causes[0]?.code === "attention.stays-for-data"
    );
  });
  expect(await stopsOfNear()).toBe(stops);
  await alpha.run(["findmnt", "/srv/near"]);
  await alpha.plug("public");
  await waitProtected(stand, clusterId);
}

describe("Protect This Service, on two servers without a cluster", { timeout: 1_800_000 }, () => {
  it("refuses an address in another subnet", async () => {
    const id = await protect({ address: "192.0.2.9" });
    expect(await ended(id)).toContain("192.0.2.9");
    await isUndone(id);
  });

  it("undoes everything if the standby crashes while the cluster forms", async () => {
    const id = await protect();
    await reaches(id, "step.start-engine");
    await bravo.crash();
    await bravo.start();
    await isUndone(id);
  });

  it("undoes everything if an agent dies while the watchdog is set up", async () => {
    const id = await protect();
    await reaches(id, "step.watchdog-configure");
    await until(
      "the agent is at work",
      60,
      async () => (await alpha.exec(["test", "-e", WATCHDOG_DROP_IN])).code === 0,
    );
    await alpha.run(["systemctl", "kill", "--signal=KILL", "understudy-agent"]);
    await isUndone(id);
  });

  it("removes disk and cluster again if it is cancelled before the hand-over", async () => {
    const id = await protect();
    await reaches(id, "step.guard-units");
    await stand.client.call("cancelOperation", { params: { id } });
    await isUndone(id);
  });

  it("continues after the console has died in each part", async () => {
    const id = await protect();
    for (const step of [
      "step.standby-copy",
      "step.start-engine",
      "step.watchdog-configure",
      "step.format-disk",
      "step.allow-units",
    ] as const) {
      await reaches(id, step);
      await stand.console.stop("SIGKILL");
      await stand.console.start();
    }
    expect(await ended(id)).toBe("succeeded");
    const clusterId = Object.keys((await stand.client.state()).clusters)[0] ?? "";
    await waitProtected(stand, clusterId);
    await cutClientsCable(clusterId);
    const verdicts = async () =>
      Object.values((await stand.client.state()).clusters[clusterId]?.verdicts ?? {});
    await expect
      .poll(verdicts, { timeout: 180_000, interval: 1000 })
      .toMatchObject([{ answer: "yes" }, { answer: "yes" }]);
    await bravo.crash();
    expect(await writer.lostAt(groupAddress(stand.lab))).toEqual([]);
  });
});
