import { describe, expect, it } from "vitest";
import { adopt } from "@/compiler/adopt/adopt";
import { readMembers } from "@/compiler/adopt/corosync-members";
import { foundServers } from "@/compiler/adopt/testing/found-pair";
import { newlyUnderstood } from "@/compiler/cib-model/newly-understood";
import { applyEdits } from "@/compiler/editing/apply-edit";
import { checkAddedNode } from "@/compiler/editing/check-added-node";
import { fenceDevicesOf, fencePrimitivesOf, groupsOf } from "@/compiler/editing/cluster-objects";
import { withNode, withoutNode, withPause } from "@/compiler/editing/edit-nodes";
import { applyFencingEdit, fenceDeviceProperties } from "@/compiler/editing/fence-devices";
import { valuesOf } from "@/compiler/editing/name-values";
import { possibleOwnersOf, withPossibleOwners } from "@/compiler/editing/possible-owners";
import { problemsOf } from "@/compiler/field-problems";
import { unfenceableNodes } from "@/compiler/safety/unfenceable-nodes";
import { addedNode, confOf, withSections } from "@/compiler/testing/definitions";
import { deviceEdit } from "@/compiler/testing/edits";
import { requireValid } from "@/compiler/validate-definition";
import { foundFile as read } from "@/lab/found/found-file";
import { type Definition, definitionSchema } from "@/protocol/definition";
import type { Edit } from "@/protocol/edit";
import { fencingEdits } from "@/protocol/fencing";

const servers = foundServers("192.0.2");

/** Adopted, and written back as it was found. */
function adopted({ conf = "transport-udpu.conf", cib = "dot-in-group-name.xml", of = servers }): Definition {
  const corosyncConf = read(conf);
  const { definition } = adopt({ corosyncConf, cib: read(cib), servers: of });
  requireValid(definition);
  expect(confOf(definition)).toBe(corosyncConf);
  return definition;
}

const fencingOn = `<crm_config><cluster_property_set id="cib-bootstrap-options">
  <nvpair id="fencing" name="stonith-enabled" value="true"/></cluster_property_set></crm_config>`;

const groupsIn = (definition: Definition) =>
  groupsOf(definition).map(({ name, kind, resources }) => [
    name,
    kind,
    ...resources.map((each) => each.name),
  ]);

describe("a corosync.conf of others is understood as Corosync does", () => {
  it("over UDP, and with a key outside the sections", () => {
    for (const conf of ["transport-udpu.conf", "key-outside-sections.conf"])
      expect(adopted({ conf }).nodes.map(({ name }) => name)).toEqual(["alpha", "bravo"]);
  });

  it("with names that differ from the servers' host names: the addresses decide", () => {
    expect(adopted({ conf: "name-in-capitals.conf" }).nodes.map(({ name }) => name)).toEqual([
      "Alpha",
      "BRAVO",
    ]);
    const { nodes } = adopted({ conf: "name-is-fqdn.conf" });
    expect(nodes.map(({ name }) => name)).toEqual(["alpha.example.com", "bravo.example.com"]);
    expect(nodes.map(({ serverId }) => serverId)).toEqual(servers.map(({ serverId }) => serverId));
  });

  it("with IPv6 addresses in another form than the servers', and keeps the file", () => {
    const of = servers.map((server, place) => ({
      ...server,
      interfaces: [{ name: "eth0", addresses: [{ address: `2001:db8::1${place + 1}`, prefix: 64 }] }],
    }));
    const [network] = adopted({ conf: "ipv6-in-capitals.conf", of }).networks;
    expect(network?.interfaces.map(({ adapter }) => adapter)).toEqual(["eth0", "eth0"]);
  });

  it("with nodes in different subnets, and takes one more from a third", () => {
    const conf = "nodes-in-two-subnets.conf";
    const zones = servers.map((server, place) => {
      const address = ["192.0.2.11", "198.51.100.12"][place] ?? "";
      return { ...server, interfaces: [{ name: "eth0", addresses: [{ address, prefix: 32 }] }] };
    });
    const found = adopted({ conf, of: zones });
    const addresses = found.networks.map(({ interfaces }) => interfaces.map(({ address }) => address));
    expect(addresses).toEqual([["192.0.2.11", "198.51.100.12"]]);
    const added = (address: string) => {
      const charlie = addedNode("charlie", { interfaces: { link0: { adapter: "eth0", address } } });
      return problemsOf((report) => checkAddedNode(found, charlie, report));
    };
    expect(added("203.0.113.13")).toEqual({});
    expect(added("192.0.2.11")).toMatchObject({ "interfaces.link0.address": "address.taken" });
    const second = ["alpha", "bravo"].map((node, place) => ({
      node,
      adapter: "eth1",
      address: `10.9.${place}.1`,
    }));
    const edits: Edit[] = [
      {
        type: "add-network",
        name: "Second",
        description: "",
        enabled: true,
        role: "private",
        subnet: "10.9.0.0/24",
        interfaces: second,
      },
      { type: "set-network-order", networks: ["Second", "link0"] },
    ];
    expect(applyEdits(found, edits).networks.map(({ name }) => name)).toEqual(["link0", "Second"]);
  });

  it("without nodeids: the nodes have the ids that Corosync makes of their addresses, and the file stays without", () => {
    const found = adopted({ conf: "no-nodeid.conf" });
    expect(found.nodes.map(({ nodeId }) => nodeId)).toEqual([3_221_225_995, 3_221_225_996]);
    const byName = read("no-nodeid.conf").replace("192.0.2.12", "bravo-cluster");
    const cib = read("dot-in-group-name.xml").replace('id="2"', 'id="3221225996"');
    const of = servers.map((server) => ({ ...server, resolved: { "bravo-cluster": ["192.0.2.12"] } }));
    expect(adopt({ corosyncConf: byName, cib, servers: of }).definition.nodes[1]?.nodeId).toBe(3_221_225_996);
  });

  it("with several sections for one link, of which the last value counts; without a number it is link 0", () => {
    const { linkPriorities, timing } = readMembers(
      read("name-in-capitals.conf").replace(
        "transport: knet",
        `transport: knet
    interface {
        knet_link_priority: 5
        knet_ping_interval: 900
    }
    interface {
        linknumber: 1
        knet_link_priority: 2
    }
    interface {
        knet_link_priority: 7
    }`,
      ),
    );
    expect(linkPriorities).toEqual({ 0: 7, 1: 2 });
    expect(timing.pingIntervalMs).toBe(900);
  });

  it("with two sections of one name, which are one", () => {
    const { name, timing } = adopted({ conf: "two-totem-sections.conf" });
    expect([name, timing.tokenMs]).toEqual(["shop", 10_000]);
  });
});

describe("a CIB of others", () => {
  it("shows a master of Pacemaker 1 as a promotable clone, also where an older version adopted it", () => {
    const cib = "master-element.xml";
    const found = adopted({ cib });
    expect(groupsIn(found)).toEqual([["ms_disk", "promotable", "disk"]]);
    const [, master = ""] = /(<master.*<\/master>)/s.exec(read(cib)) ?? [];
    const resources = [{ element: "native" as const, xml: master }];
    const stored = withSections(found, { resources });
    expect(groupsIn(stored)).toEqual([]);
    expect(groupsIn(newlyUnderstood(stored))).toEqual(groupsIn(found));
  });

  it("lets a node be paused that runs a group with a dot in its name", () => {
    const paused = withPause(adopted({}), "alpha", ["web.shop"]);
    expect(definitionSchema.parse(paused).nodes[0]?.paused).toEqual({ keeps: ["web.shop"] });
  });

  it("shows a fence device in a clone as a fence device, which can be changed there", () => {
    const found = adopted({ cib: "fence-device-in-clone.xml" });
    expect(groupsIn(found)).toEqual([]);
    const edit = deviceEdit({ device: "power", parameters: { ip: "192.0.2.99" }, plugs: { alpha: "1" } });
    const changed = applyFencingEdit(found, edit);
    expect(fenceDevicesOf(changed)).toMatchObject([
      { name: "power", parameters: { ip: "192.0.2.99" }, plugs: { alpha: "1" } },
    ]);
    expect(changed.configuration.resources).toMatchObject([{ element: "clone", id: "fencing" }]);
  });

  it("keeps what a fence device calls its nodes: several outlets, and names with dots", () => {
    const devices = fenceDevicesOf(adopted({ cib: "fence-devices.xml" }));
    expect(devices.map(({ name, type, plugs }) => [name, type, plugs])).toEqual([
      ["pdu", "fence_apc_snmp", { alpha: "1", bravo: "2,3" }],
      ["alpha.power", "fence_ipmilan", { alpha: "alpha" }],
      ["bmc", "external/ipmi", { bravo: "bravo" }],
    ]);
  });

  it("lets each of these fence devices be edited", () => {
    const found = adopted({ cib: "fence-devices.xml" });
    for (const { name } of fenceDevicesOf(found)) {
      const { fenceType, plugs, delay } = fenceDeviceProperties(found, name);
      const parameters = { hostname: "power.example.com" };
      const edit = fencingEdits[0].parse(deviceEdit({ device: name, fenceType, plugs, delay, parameters }));
      const changed = fenceDeviceProperties(applyFencingEdit(found, edit), name);
      expect(changed).toMatchObject({ fenceType, plugs, parameters });
    }
  });

  it("keeps how a fence device finds its nodes, and its delay, when nodes come and go", () => {
    const pairs = (values: Record<string, string>) =>
      Object.entries(values)
        .map(([name, value]) => `<nvpair id="pdu-${name}" name="${name}" value="${value}"/>`)
        .join("");
    const parametersOf = (values: Record<string, string>, plug?: string) => {
      const cib = read("fence-devices.xml").replace(/<nvpair id="pdu-map".*?\/>/, pairs(values));
      const { definition } = adopt({ corosyncConf: read("transport-udpu.conf"), cib, servers });
      const plugs: Record<string, string> = plug === undefined ? {} : { pdu: plug };
      const joined = withNode(definition, addedNode("charlie", { plugs }));
      return [joined, withoutNode(joined, "alpha")].map((each) =>
        valuesOf(fencePrimitivesOf(each)[0]?.instanceAttributes ?? []),
      );
    };
    const dynamic = { pcmk_host_check: "dynamic-list", pcmk_delay_base: "5s" };
    const leftAlone: Record<string, string>[] = [
      dynamic,
      { pcmk_host_check: "none" },
      { pcmk_host_check: "static-list", pcmk_host_list: "bravo,charlie", pcmk_delay_base: "5s" },
    ];
    for (const own of leftAlone) expect(parametersOf(own)[0]).toEqual(own);
    expect(parametersOf(dynamic)[1]).toEqual(dynamic);
    // The list alone would have the device switch off a machine named charlie.
    expect(parametersOf({ pcmk_host_list: "alpha bravo" }, "3")).toEqual([
      { pcmk_host_list: "alpha bravo charlie", pcmk_host_map: "alpha:alpha;bravo:bravo;charlie:3" },
      { pcmk_host_list: "bravo charlie", pcmk_host_map: "bravo:bravo;charlie:3" },
    ]);
  });

  it("keeps escaped outlets when a node is evicted", () => {
    const names = read("fence-devices.xml").replace(
      "alpha:1;bravo:2,3",
      "alpha:Web\\ Server\\ 1;bravo:VM\\ 2",
    );
    const { definition } = adopt({ corosyncConf: read("transport-udpu.conf"), cib: names, servers });
    const [pdu] = fenceDevicesOf(withoutNode(definition, "bravo"));
    expect(pdu?.plugs).toEqual({ alpha: "Web Server 1" });
  });
});

describe("node names in a CIB count without case, as for Pacemaker", () => {
  const constraints = `<constraints>
    <rsc_location id="likes" rsc="pdu" node="bravo" score="100"/>
    <rsc_location id="not-there" rsc="web" node="ALPHA" score="-INFINITY"/>
    <rsc_location id="there" rsc="web" node="bravo" score="50"/></constraints>
    <fencing-topology><fencing-level id="first" target="alpha" index="1" devices="pdu"/></fencing-topology>`;
  const web = '<primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/></resources>';
  const cib = read("fence-devices.xml")
    .replace("</resources>", web)
    .replace("<constraints/>", constraints)
    .replace("<crm_config/>", fencingOn);
  // The nodes are Alpha and BRAVO.
  const corosyncConf = read("name-in-capitals.conf");
  const found = adopt({ corosyncConf, cib, servers }).definition;

  it("in fence devices and fencing levels", () => {
    expect(fenceDevicesOf(found).map(({ plugs }) => plugs)).toEqual([
      ...[{ Alpha: "1", BRAVO: "2,3" }, { Alpha: "Alpha" }, { BRAVO: "BRAVO" }],
    ]);
    expect(fenceDeviceProperties(found, "pdu").levels).toEqual({ Alpha: [["pdu"]], BRAVO: [] });
    expect(unfenceableNodes(found)).toEqual([]);
  });

  it("in constraints", () => {
    expect(possibleOwnersOf(found, "web")).toEqual(["BRAVO"]);
    expect(groupsOf(found).map(({ preferredOwners }) => preferredOwners)).toEqual([["BRAVO"]]);
    const unbanned = withPossibleOwners(found, "web", ["Alpha", "BRAVO"]);
    expect(unbanned.configuration.constraints).toMatchObject([{ id: "likes" }, { id: "there" }]);
  });

  it("when a node is evicted: nothing of it is left", () => {
    const left = withoutNode(found, "BRAVO");
    expect(fenceDevicesOf(left).map(({ name, plugs }) => [name, plugs])).toEqual([
      ["pdu", { Alpha: "1" }],
      ["alpha.power", { Alpha: "Alpha" }],
    ]);
    expect(left.configuration.constraints).toMatchObject([{ id: "not-there" }]);
  });
});

it("node numbers may be made of addresses", () => {
  const conf = read("transport-udpu.conf").replace("nodeid: 2", "nodeid: 1073742092");
  const { definition } = adopt({ corosyncConf: conf, cib: read("dot-in-group-name.xml"), servers });
  expect(definition.nodes.map(({ nodeId }) => nodeId)).toEqual([1, 1_073_742_092]);
});
