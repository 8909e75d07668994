import { randomUUID } from "node:crypto";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { bringBack } from "@/features/service-protection/testing/folder-hosts";
import { outcomeOf } from "@/features/service-protection/testing/outcome";
import { Writer } from "@/features/service-protection/testing/writer";
import type { LabHost } from "@/lab/lab";
import { setUpTickets, ticketsLedger } from "@/lab/plain-server/tickets";
import { makeDiskCluster, makeReplicatedDisk, makeVolumes, waitProtected } from "@/lab/stand/disk-cluster";
import { openStand, type Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";
import { groupAddress } from "@/lab/stand/web-cluster";

const DATA = "/opt/tickets/data";
const GATE = `#!/bin/sh
while [ -e /run/gate-$1 ]; do touch /run/at-$1; sleep 0.5; done
! rm /run/fail-$1 2>/dev/null
`;
type Gate = "copy" | "stop" | "start";

let stand: Stand;
let alpha: LabHost;
let bravo: LabHost;
let clusterId: string;
let address: string;
let writer: Writer;

beforeAll(async () => {
  stand = await openStand({ name: `protect-${process.pid}`, servers: 2, kernel: "uml" });
  [alpha, bravo, address] = [stand.lab.host("alpha"), stand.lab.host("bravo"), groupAddress(stand.lab)];
  await alpha.writeFile("/opt/tickets/bin/gate", GATE, 0o755);
  await alpha.writeFile(
    "/usr/sbin/rsync",
    '#!/bin/sh\n/opt/tickets/bin/gate copy && exec /usr/bin/rsync "$@"\n',
    0o755,
  );
  await alpha.writeFile(
    "/etc/systemd/system/tickets.service.d/gates.conf",
    "[Service]\nRestart=no\nExecStartPre=+/opt/tickets/bin/gate start\nExecStopPost=+/opt/tickets/bin/gate stop\n",
  );
  await setUpTickets(alpha);
  for (const host of [alpha, bravo]) await makeVolumes(host, { data: 64 });
  clusterId = await makeDiskCluster(stand, "pair");
  await makeReplicatedDisk(stand, {
    clusterId,
    name: "Desk",
    device: "/dev/lab/data",
    mountPoint: "/srv/desk",
  });
  writer = new Writer(ticketsLedger, alpha.addresses.public);
}, 900_000);

afterAll(async () => {
  writer?.stop();
  await stand?.close();
}, 120_000);

const choice = () => ({
  node: "alpha",
  services: ["tickets.service"],
  folders: [DATA],
  disk: "Desk-Files",
  address,
});
const protect = () => request({ type: "service.protect", ...choice() });
const stopProtecting = (node: string) => request({ type: "service.stop-protecting", group: "Desk", node });

async function request(fields: object): Promise<string> {
  const body = { id: randomUUID(), clusterId, lastCopySeconds: 60, ...fields };
  return (await stand.client.call("requestOperation", { body: body as never })).id;
}

const ended = (id: string) => until("the operation ends", 500, () => outcomeOf(stand, id));

const close = (...gates: Gate[]) => alpha.run(["touch", ...gates.map((gate) => `/run/gate-${gate}`)]);
const open = (gate: Gate) => alpha.run(["rm", `/run/gate-${gate}`, `/run/at-${gate}`]);
async function reaches(id: string, gate: Gate): Promise<void> {
  const isThere = async () => (await alpha.exec(["test", "-e", `/run/at-${gate}`])).code === 0;
  expect(
    await until(`the gate ${gate} is reached`, 400, async () => (await outcomeOf(stand, id)) ?? isThere()),
  ).toBe(true);
}

const deviceOfData = (host: LabHost) => host.run(["findmnt", "--output=SOURCE", `--target=${DATA}`]);

async function runsUnprotected(host: LabHost): Promise<void> {
  expect(await writer.lostAt(host.addresses.public)).toEqual([]);
  expect(await deviceOfData(host)).not.toContain("drbd");
  expect(await host.run(["systemctl", "is-enabled", "tickets", "desk-report.timer"])).toBe(
    "enabled\nenabled\n",
  );
  expect(await host.run(["systemctl", "is-active", "desk-report.timer"])).toBe("active\n");
  expect(await host.run(["systemctl", "cat", "tickets"])).not.toContain("understudy");
  expect(await bravo.run(["cibadmin", "--query", "--scope=resources"])).not.toContain("tickets");
}

describe("Protect This Service, on a program with its own unit, user and SQLite file", {
  timeout: 900_000,
}, () => {
  it("refuses data that does not fit and a link, and leaves the standby blank", async () => {
    await alpha.run(["fallocate", "--length=70M", `${DATA}/large`]);
    await alpha.run(["ln", "--symbolic", DATA, "/srv/link"]);
    const outcome = await ended(
      await request({ type: "service.protect", ...choice(), folders: [DATA, "/srv/link"] }),
    );
    await alpha.run(["rm", `${DATA}/large`]);
    expect(outcome).toMatch(/srv\/desk has only \d+ MiB free.*srv\/link on alpha is not a folder/);
    expect(await bravo.run(["ls", "/opt"])).not.toContain("tickets");
  });

  it("undoes everything when it is cancelled during the copy", async () => {
    await close("copy");
    const id = await protect();
    await reaches(id, "copy");
    await stand.client.call("cancelOperation", { params: { id } });
    await open("copy");
    expect(await ended(id)).toContain("cancelled.service-runs");
    await runsUnprotected(alpha);
    expect(await alpha.run(["ls", "/srv/desk"])).toBe("lost+found\n");
    expect((await bravo.exec(["test", "-e", "/etc/tickets.env"])).code).toBe(1);
  });

  it("gives the service back if it does not start on the cluster disk", async () => {
    await alpha.run(["touch", "/run/fail-start"]);
    expect(await ended(await protect())).toContain("tickets.service");
    await runsUnprotected(alpha);
  });

  it("leaves the service on its own data if the node crashes before the last copy", async () => {
    await close("stop");
    const id = await protect();
    await reaches(id, "stop");
    await alpha.crash();
    expect(await ended(id)).toContain("disk.not-mounted");
    await runsUnprotected(alpha);
    await waitProtected(stand, clusterId);
  });

  it("ends the pause without console and agent, and continues when they return", async () => {
    await close("copy", "stop");
    const id = await protect();
    for (const gate of ["copy", "stop"] as const) {
      await reaches(id, gate);
      await stand.console.stop("SIGKILL");
      await alpha.run(["systemctl", "stop", "understudy-agent"]);
      await open(gate);
      expect(await writer.lostAt(alpha.addresses.public)).toEqual([]);
      await stand.console.start();
      await alpha.run(["systemctl", "start", "understudy-agent"]);
    }
    expect(await ended(id)).toBe("succeeded");
    expect(await writer.lostAt(address)).toEqual([]);
    expect(await deviceOfData(alpha)).toContain("drbd");
  });

  it("moves although a shell is in the data folder", async () => {
    await alpha.run(["systemd-run", "--unit=shell", `--working-directory=${DATA}`, "sleep", "900"]);
    await stand.client.operate(
      { type: "group.move", clusterId, group: "Desk", node: "bravo" },
      { seconds: 200 },
    );
    expect(await writer.lostAt(address)).toEqual([]);
    expect((await alpha.exec(["systemctl", "is-active", "shell"])).stdout).toBe("failed\n");
  });

  it("refuses to delete the running application", async () => {
    const deletion = {
      clusterId,
      application: "Desk",
      groups: ["Desk", "Desk-Copies"],
      data: "keep" as const,
    };
    await expect(stand.client.operate({ type: "application.delete", ...deletion })).rejects.toThrow(
      "Use Stop Protecting",
    );
  });

  it("completes Stop Protecting after a crash of the node", async () => {
    await close("start");
    const id = await stopProtecting("alpha");
    await reaches(id, "start");
    await alpha.crash();
    expect(await ended(id)).toBe("succeeded");
    await runsUnprotected(alpha);
    await waitProtected(stand, clusterId);
  });

  it("starts the service on the standby if the node crashes after the last copy", async () => {
    await close("start");
    const id = await protect();
    await reaches(id, "start");
    await alpha.crash();
    expect(await ended(id)).toBe("succeeded");
    expect(await writer.lostAt(address)).toEqual([]);
    expect(await deviceOfData(bravo)).toContain("drbd");
    expect((await alpha.exec(["systemctl", "is-active", "tickets", "desk-report.timer"])).stdout).toBe(
      "inactive\ninactive\n",
    );
  });

  it("fails over if the disk hangs, but not before DRBD would have waited for a fencing", async () => {
    await waitProtected(stand, clusterId);
    const began = performance.now();
    await bravo.run(["dmsetup", "suspend", "--noflush", "--nolockfs", "lab-data"]);
    await until("alpha has the data", 260, async () =>
      (await deviceOfData(alpha).catch(() => "")).includes("drbd"),
    );
    expect(performance.now() - began).toBeGreaterThan(120_000);
    expect(await writer.lostAt(address)).toEqual([]);
    console.info(`the failover took ${Math.round(performance.now() - began)} ms`);
    await bringBack(stand, clusterId, "bravo");
    await waitProtected(stand, clusterId);
  });

  it("gives the service to the former standby", async () => {
    expect(await ended(await stopProtecting("bravo"))).toBe("succeeded");
    await runsUnprotected(bravo);
  });
});
