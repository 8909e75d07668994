import { describe, expect, it } from "vitest";
import { DAY_MS } from "@/common/time-units";
import { applyEdit } from "@/compiler/editing/apply-edit";
import { withGroup } from "@/compiler/editing/edit-groups";
import { withGroups } from "@/features/application-templates/server/with-groups";
import { withDatabase } from "@/features/database-replication/compiler/with-database";
import { parseDiskPorts } from "@/features/firewalls/agent/disk-ports";
import { parseIptables } from "@/features/firewalls/agent/parse-iptables";
import type { HostOf } from "@/features/firewalls/compiler/need";
import { neededPorts } from "@/features/firewalls/compiler/needed-ports";
import { plannedPorts } from "@/features/firewalls/compiler/planned-ports";
import { portRows } from "@/features/firewalls/compiler/port-rows";
import { type Knowledge, reviewRules } from "@/features/firewalls/compiler/review-rules";
import type { HostFirewall, Opened } from "@/features/firewalls/protocol";
import { parsePorts } from "@/features/firewalls/protocol-ports";
import { opening } from "@/features/firewalls/testing/recorded";
import { withPlannedFarm } from "@/features/load-balancing/compiler/planned-farm";
import { layoutOf, withFarm } from "@/features/load-balancing/compiler/with-farm";
import { settingsSchema } from "@/features/load-balancing/protocol-settings";
import { drbdFile } from "@/features/storage/replicated-disks/compiler/drbd-file";
import { type Definition, groupDefinitionSchema } from "@/protocol/definition";
import type { HostReport } from "@/protocol/host-report";
import { operationRequestSchema } from "@/protocol/operation";
import { ALPHA, sampleDefinition, sampleHost } from "@/server/clusters/sample-reports";

const silent: HostOf = () => null;
const ids = (definition: Definition, hostOf = silent) => neededPorts(definition, hostOf).map(({ id }) => id);
const added = (definition: Definition, hostOf = silent) =>
  ids(definition, hostOf).filter((id) => !ids(sampleDefinition).includes(id));
const withApplication = (type: string, parameters = {}) =>
  withGroup(
    sampleDefinition,
    groupDefinitionSchema.parse({
      name: "App",
      resources: [
        { name: "App-Address", type: "ocf:heartbeat:IPaddr2", parameters: { ip: "192.0.2.40" } },
        { name: "App-Server", type, parameters },
      ],
    }),
  );
const behind =
  (firewall: Partial<HostFirewall>): HostOf =>
  () => ({ ...sampleHost(1), firewall: { kind: "ufw", filters: [], opened: [], disks: [], ...firewall } });
const wanted = {
  name: "Db",
  engine: "postgresql",
  mode: "synchronous",
  address: "192.0.2.50",
  readAddress: null,
} as const;
const database = withDatabase(sampleDefinition, wanted, "192.0.2.0/24");
const copies = [11, 12].map((i) => ({
  node: `n${i}`,
  hostname: `n${i}`,
  device: "/dev/sdb",
  address: `198.51.100.${i}`,
}));
const withDisk = behind({ disks: parseDiskPorts(drbdFile("Data", 0, 7789, copies)) });

const otherSite: Definition = JSON.parse(
  JSON.stringify({ ...sampleDefinition, name: "far" }).replaceAll("192.0.2.", "203.0.113."),
);
const context = { withGroups, withPlannedFarm, hostOf: withDisk, definitionOf: () => otherSite };
const planned = (request: object) =>
  plannedPorts(
    sampleDefinition,
    operationRequestSchema.parse({ id: ALPHA, clusterId: ALPHA, ...request }),
    context,
  );

describe("the needed ports", () => {
  it("are one for each link, and unknown for a bare address", () => {
    expect(ids(sampleDefinition)).toEqual([
      "heartbeat Public UDP 5405",
      "heartbeat Private UDP 5406",
      "clients Web 192.0.2.30 ?",
    ]);
  });

  it("follow an adopted corosync.conf", () => {
    const foreignCorosyncConf = "totem {\ninterface {\nlinknumber: 1\nmcastport: 6000\n}\n}\n";
    expect(added({ ...sampleDefinition, foreignCorosyncConf })).toEqual(["heartbeat Private UDP 6000"]);
  });

  it.each([
    ["ocf:heartbeat:nginx", {}, ["clients-assumed App 192.0.2.40 TCP 80"]],
    [
      "ocf:understudy:answer",
      { port: "53", protocol: "udp" },
      ["clients App 192.0.2.40 UDP 53", "clients App 192.0.2.40 TCP 53"],
    ],
    ["ocf:heartbeat:docker", { port: "80" }, ["clients App 192.0.2.40 ?"]],
    [
      "ocf:understudy:synced-folder",
      { ssh_port: "2222" },
      ["folder App TCP 2222", "clients App 192.0.2.40 ?"],
    ],
  ])("follow the parameters of %s", (type, parameters, expected) => {
    expect(added(withApplication(type, parameters))).toEqual(expected);
  });

  it("have the port that a database reports, and no guess", () => {
    const host = {
      ...sampleHost(1),
      databases: [{ engine: "postgresql", server: { port: 5433 } }],
    } as HostReport;
    expect(added(database, () => host)).toEqual(["database Db TCP 5433", "clients Db 192.0.2.50 TCP 5433"]);
    expect(added(database)).toEqual(["database Db ?", "clients Db 192.0.2.50 ?"]);
  });

  it("have the port and network in DRBD's file", () => {
    const definition = withApplication("ocf:linbit:drbd", { drbd_resource: "Data" });
    const disk = neededPorts(definition, withDisk).find(({ id }) => id === "disk Data TCP 7789");
    expect(disk?.flows.map(({ to }) => to)).toEqual(["198.51.100.11", "198.51.100.12"]);
    expect(added(definition)).toContain("disk Data ?");
  });

  it("of a node's first copy are those of the remaining copy, in both directions", () => {
    const definition = withApplication("ocf:linbit:drbd", { drbd_resource: "Data" });
    const withEvicted = drbdFile("Data", 0, 7790, copies).replace("198.51.100.12", "198.51.100.99");
    const hostOf: HostOf = (id) => behind({ disks: id === ALPHA ? parseDiskPorts(withEvicted) : [] })(id);
    const request = { id: ALPHA, clusterId: ALPHA, resource: "App-Server", node: "beta", device: "/dev/sdb" };
    expect(
      plannedPorts(definition, { ...request, type: "replicated-disk.replace" }, { ...context, hostOf }),
    ).toMatchObject([{ ports: { port: 7790 }, flows: [{ to: "198.51.100.11" }, { to: "198.51.100.12" }] }]);
  });

  it("have a farm's ports for clients and for HAProxy", () => {
    const settings = settingsSchema.parse({
      servers: ["alpha", "beta"],
      rules: [{ protocol: "http", from: 80, to: 81, serverPort: 8080 }],
      check: { kind: "tcp", port: 8081 },
    });
    const layout = layoutOf(sampleDefinition, "192.0.2.60", settings);
    const farm = withFarm(sampleDefinition, {
      name: "Farm",
      mechanism: "haproxy",
      ...layout,
      clone: "Farm-Servers",
      resource: "Farm-Balancer",
      addressResource: "Farm-Address",
      isOnline: true,
      serviceGroup: null,
    });
    expect(added(farm)).toEqual([
      "clients Farm 192.0.2.60 TCP 80-81",
      "farm Farm TCP 8080",
      "farm Farm TCP 8081",
    ]);
  });

  it("are known before a database or a second disk is made", () => {
    const plannedIds = (request: object) => planned({ network: "Private", ...request }).map(({ id }) => id);
    expect(plannedIds({ type: "database.create", source: "alpha", ...wanted })).toEqual([
      "database Db TCP 5432",
      "clients-assumed Db 192.0.2.50 TCP 5432",
    ]);
    const disks = ["alpha", "beta"].map((node) => ({ node, device: "/dev/sdc" }));
    const disk = {
      type: "replicated-disk.create",
      name: "More",
      mountPoint: "/srv/more",
      fileSystem: "ext4",
      disks,
    };
    expect(plannedIds(disk)).toEqual(["disk More TCP 7790"]);
    expect(plannedIds({ ...disk, network: "Public" })).toEqual(["disk More TCP 7790", "disk More UDP 4500"]);
  });
});

describe("an application's port", () => {
  const cell = (hostOf: HostOf) =>
    portRows(neededPorts(withApplication("ocf:heartbeat:nginx"), hostOf), {
      hostOf,
      ...sampleDefinition,
    }).at(-1)?.cells[0];
  const allowing = (source: string) =>
    behind({ filters: parseIptables(`*filter\n:INPUT DROP [0:0]\n-A INPUT -s ${source} -j ACCEPT\n`, "ip") });

  it("is open without a firewall, and unknown with a silent or older agent or unreadable rules", () => {
    expect(cell(() => ({ ...sampleHost(1), firewall: null }))?.state).toBe("open");
    for (const hostOf of [silent, () => sampleHost(1), behind({ filters: null })])
      expect(cell(hostOf)?.state).toBe("unknown");
  });

  it("is closed if only nodes may connect, and would be opened for its subnet", () => {
    expect(cell(allowing("192.0.2.12/32"))).toMatchObject({
      state: "closed",
      missing: [opening("tcp 80 192.0.2.0/24 192.0.2.40")],
    });
  });

  it("is closed on a node that lacks the clients of another node", () => {
    const rule = opening("tcp 80 203.0.113.0/24 192.0.2.40");
    const other = behind({ opened: [{ ...rule, plannedAt: null, witnessOf: null }] });
    const hostOf: HostOf = (id) => (id === ALPHA ? allowing("192.0.2.0/24") : other)(id);
    expect(cell(hostOf)).toMatchObject({ state: "closed", missing: [rule] });
  });

  it("is not widened if the administrator has limited it", () => {
    expect(cell(allowing("10.1.0.0/16"))).toMatchObject({ state: "limited", missing: [] });
  });
});

describe("an opened rule", () => {
  const rule = (text: string, more: Partial<Opened> = {}): Opened => ({
    ...opening(text),
    plannedAt: null,
    witnessOf: null,
    ...more,
  });
  const usedBy = (definition: Definition) => [
    { clusterId: "shop", isWitness: false, needs: neededPorts(definition, silent) },
  ];
  const review = (opened: Opened[], known: Partial<Knowledge> = {}) =>
    reviewRules(opened, {
      serverId: ALPHA,
      uses: usedBy(sampleDefinition),
      hasUnknownCluster: false,
      isClusterKnown: () => false,
      isFree: () => false,
      mayBeOfNode: () => false,
      recordOf: () => undefined,
      now: 2,
      ...known,
    });
  const heartbeat = rule("udp 5405 192.0.2.12/32 192.0.2.11");
  const replication = rule("tcp 5433 192.0.2.12/32 192.0.2.11");

  it("is closed when its node or application is gone", () => {
    const gone = [rule("udp 5405 192.0.2.13/32 192.0.2.11"), replication];
    expect(review([heartbeat, ...gone]).close).toEqual(gone);
  });

  it("stays while a port is unknown, or the console does not know the cluster", () => {
    expect(review([replication], { uses: usedBy(database) }).close).toEqual([]);
    expect(review([heartbeat], { uses: [], hasUnknownCluster: true }).close).toEqual([]);
  });

  it("stays when the check that named its port is deleted", () => {
    const uses = usedBy(withApplication("ocf:heartbeat:nginx"));
    expect(review([rule("tcp 8080 0.0.0.0/0 192.0.2.40")], { uses }).close).toEqual([]);
  });

  it("stays for a disk that replicates over a removed network, until its node is gone", () => {
    const uses = usedBy(withApplication("ocf:linbit:drbd", { drbd_resource: "Data" }));
    const ofDisk = rule("tcp 7789 10.9.0.12/32 10.9.0.11");
    expect(review([ofDisk], { uses, mayBeOfNode: () => true }).close).toEqual([]);
    expect(review([ofDisk], { uses }).close).toEqual([ofDisk]);
  });

  it("stays on a witness until the node is known to have left", () => {
    const vote = rule("tcp 5403 192.0.2.70/32 192.0.2.11", { witnessOf: "released" });
    expect(review([vote]).close).toEqual([]);
    const unrecorded = { ...vote, witnessOf: null, plannedAt: 1 };
    expect(review([unrecorded], { recordOf: () => vote, now: 2 * DAY_MS }).close).toEqual([]);
    expect(review([vote], { isFree: (address) => address === "192.0.2.70" }).close).toEqual([vote]);
  });

  it("waits a day for its plan, unless the plan was carried out without it", () => {
    const planned = { ...replication, plannedAt: 1 };
    expect(review([heartbeat, planned]).close).toEqual([]);
    expect(review([planned], { now: 2 * DAY_MS }).close).toEqual([planned]);
    expect(review([{ ...heartbeat, plannedAt: 1 }, planned])).toEqual({
      close: [planned],
      records: new Map([[{ ...heartbeat, plannedAt: 1 }, heartbeat]]),
    });
  });

  it("is closed with its application, even if a crash kept its agent from learning that it was needed", () => {
    const planned = { ...replication, plannedAt: 1 };
    const ofOtherPlan = { ...planned, port: 22, lastPort: 22, plannedAt: 2 };
    expect(
      review([planned, ofOtherPlan], { recordOf: (each) => (each === planned ? replication : undefined) })
        .close,
    ).toEqual([planned]);
  });
});

describe("the preview", () => {
  it("of watchdog fencing has the port of its new witness", () => {
    const request = { id: ALPHA, clusterId: ALPHA, type: "watchdog-fencing.enable" } as const;
    const newWitness = { serverId: "witness", address: "192.0.2.9" };
    const flow = { serverId: "witness", to: "192.0.2.9" };
    expect(plannedPorts(sampleDefinition, request, { ...context, newWitness })).toMatchObject([
      { ports: { port: 5403 }, flows: [flow, flow] },
    ]);
    expect(planned(request)).toEqual([]);
  });

  it("of a remote site has SSH in both directions, without the heartbeat's network", () => {
    const needs = planned({
      type: "remote-site.link",
      resource: "Disk",
      standby: { clusterId: ALPHA, resource: "Disk" },
      everyMinutes: 15,
      port: 2222,
      confirmName: "far",
      reason: "test",
    });
    expect(
      needs.map(({ ports, flows }) => [ports?.port, flows.length, flows[0]?.peer?.address, flows[0]?.to]),
    ).toEqual([
      [2222, 4, "203.0.113.11", "192.0.2.11"],
      [2222, 4, "192.0.2.11", "203.0.113.11"],
    ]);
  });

  it("of an iSCSI target has its port on every node", () => {
    const name = "iqn.2003-01.org.example:one";
    expect(
      planned({
        type: "iscsi-target.create",
        resource: "Disk",
        target: name,
        initiators: [name],
        address: "192.0.2.70",
        sizeMib: 64,
      }),
    ).toMatchObject([{ ports: { port: 3260 }, flows: [{ to: "192.0.2.70" }, { to: "192.0.2.70" }] }]);
  });

  it("of an application that joins a group has the port of its check", () => {
    const resources = [{ name: "Ask", type: "ocf:understudy:answer", parameters: { port: "8081" } }];
    expect(planned({ type: "application.add", group: "Web", resources })).toMatchObject([
      { ports: { port: 8081 } },
    ]);
  });
});

describe("a group's listed ports", () => {
  const listed = (definition: Definition, text: string) =>
    applyEdit(definition, { type: "set-client-ports", group: "App", ports: parsePorts(text) ?? [] });

  it("replace an assumed port, until the list is emptied", () => {
    const before = withApplication("systemd:httpd");
    const after = listed(before, "443，udp 5000-5010");
    expect(added(after)).toEqual(["clients App 192.0.2.40 TCP 443", "clients App 192.0.2.40 UDP 5000-5010"]);
    expect(added(listed(after, ""))).toEqual(["clients-assumed App 192.0.2.40 TCP 80"]);
  });

  it("never replace the port of its check", () => {
    expect(added(listed(withApplication("ocf:understudy:answer", { port: "80" }), "443"))).toEqual([
      "clients App 192.0.2.40 TCP 80",
      "clients App 192.0.2.40 TCP 443",
    ]);
  });

  it("never replace the console's port for agents", () => {
    expect(added(listed(withApplication("systemd:understudy"), "3000")).join()).toContain("TCP 3443");
  });

  it.each(["0", "65536", "90-80", "https", "80 443", "sctp 9"])("cannot be %j", (text) => {
    expect(parsePorts(text)).toBeNull();
  });
});
