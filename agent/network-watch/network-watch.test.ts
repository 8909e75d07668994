import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { parseInterfaces } from "@/agent/host/interfaces";
import { failedFenceDevices } from "@/agent/network-watch/fence-failures";
import { NetworkWatch } from "@/agent/network-watch/network-watch";
import type { Answer } from "@/agent/network-watch/ping";
import {
  attributesToSet,
  decidedPaths,
  lostNetworks,
  placeOn,
  transientAttributes,
  watchedSubnets,
} from "@/agent/network-watch/watched-subnets";
import { parseXml } from "@/agent/pacemaker/xml";
import { recorded } from "@/agent/testing/files";
import { type PathView, pathOption } from "@/protocol/network-path";
import { networkAttribute } from "@/protocol/network-watch";
import { subnetOf } from "@/protocol/subnet";

const interfaces = parseInterfaces(recorded("host/ip-addr.json"));
const wired = interfaces.find(
  ({ loopback, carrier, addresses }) => !loopback && carrier && addresses.some(({ linkLocal }) => !linkLocal),
);
const own = wired?.addresses.find(({ linkLocal, secondary }) => !linkLocal && !secondary);
if (!wired || !own) throw new Error("the recording has an adapter with a cable and an address");
const subnet = subnetOf(own.address, own.prefix);

describe("whether a node has a network", () => {
  it("with a cable and an address, according to the kernel", () => {
    expect(placeOn(interfaces, subnet)).toEqual({ adapter: wired.name, address: own.address });
    expect(placeOn(interfaces, "203.0.113.0/24")).toBeNull();
    for (const lost of [{ carrier: false }, { up: false }, { addresses: [] }])
      expect(placeOn([{ ...wired, ...lost }], subnet)).toBeNull();
    // A group's own address beside none of the node's is not the node's network.
    const floating = [{ ...own, secondary: true }];
    expect(placeOn([{ ...wired, addresses: floating }], subnet)).toBeNull();
    expect(placeOn([{ ...wired, addresses: [...floating, own] }], subnet)?.address).toBe(own.address);
  });
});

describe("what the watch reports to the cluster", () => {
  const name = networkAttribute(subnet);
  const here = interfaces;
  const lost = interfaces.map((each) => (each === wired ? { ...each, carrier: false } : each));
  const told = (of: typeof interfaces, said: string | null, path?: PathView["state"]) =>
    Object.fromEntries(
      attributesToSet(
        [subnet],
        of,
        new Map(said === null ? [] : [[name, said]]),
        new Map(path === undefined ? [] : [[subnet, path]]),
      ),
    );

  const soon = { [name]: { value: "lost", delayMs: 500 } };
  const withOthers = (value: string) => ({ [name]: { value, delayMs: 2000 } });

  it("a loss once and soon, that it is back once and later, and nothing of what was never lost", () => {
    expect(told(here, null)).toEqual({});
    expect(told(lost, null)).toEqual(soon);
    expect(told(lost, "lost")).toEqual({});
    expect(told(here, "lost")).toEqual(withOthers("here"));
    expect(told(here, "here")).toEqual({});
    expect(told(lost, "here")).toEqual(soon);
  });

  it("of a path beyond the adapter likewise, but its loss later too; of one that is not known nothing", () => {
    expect(told(here, null, "lost")).toEqual(withOthers("lost"));
    expect(told(here, "lost", "here")).toEqual(withOthers("here"));
    expect(told(lost, null, "here")).toEqual(soon);
    for (const said of [null, "here", "lost"]) expect(told(here, said, "asking")).toEqual({});
    expect(told(here, null, "unable")).toEqual({});
    expect(told(here, "here", "unable")).toEqual({});
    // The adapter alone counts, and that is back.
    expect(told(here, "lost", "unable")).toEqual(withOthers("here"));
  });

  it("which paths there are is said by the cluster's options; what is not understood is none", () => {
    const cib = parseXml(`<cib><configuration><crm_config><cluster_property_set id="cib-bootstrap-options">
      <nvpair id="a" name="stonith-enabled" value="true"/>
      <nvpair id="b" name="${pathOption(subnet)}" value="5s 192.0.2.1 192.0.2.2"/>
      <nvpair id="c" name="${pathOption("203.0.113.0/24")}" value="whenever"/>
    </cluster_property_set></crm_config></configuration></cib>`);
    expect([...decidedPaths(cib)]).toEqual([
      [subnet, { targets: ["192.0.2.1", "192.0.2.2"], patienceSeconds: 5 }],
    ]);
    expect(decidedPaths(parseXml("<cib><configuration/></cib>")).size).toBe(0);
  });

  it("about networks that rules of the cluster use, compared with the last report", () => {
    const cib = parseXml(`<cib><configuration><constraints>
      <rsc_location id="a" rsc="Web"><rule id="r" score="500000" boolean-op="or">
        <expression id="e" attribute="${name}" operation="not_defined"/>
        <expression id="f" attribute="${name}" operation="ne" value="lost"/></rule></rsc_location>
      <rsc_location id="b" rsc="Web"><rule id="s" score="1"><expression id="g" attribute="other_24" operation="defined"/></rule></rsc_location>
    </constraints></configuration><status>
      <node_state id="1" uname="alpha"><transient_attributes id="1"><instance_attributes id="status-1">
        <nvpair id="n" name="${name}" value="lost"/></instance_attributes></transient_attributes></node_state>
      <node_state id="2" uname="bravo"/></status></cib>`);
    expect(watchedSubnets(cib)).toEqual([subnet]);
    expect(transientAttributes(cib, "alpha").get(name)).toBe("lost");
    expect(transientAttributes(cib, "bravo").size).toBe(0);
    expect(lostNetworks(cib, ["alpha", "bravo"])).toEqual([{ node: "alpha", subnet, held: [] }]);
  });
});

describe("the watch on alpha", () => {
  beforeEach(() => void vi.useFakeTimers());
  afterEach(() => void vi.useRealTimers());

  const mark = networkAttribute(subnet);
  const hold = (group: string) => `understudy-hold-${group}`;
  const [gateway, peer] = [own.address.replace(/\d+$/, "254"), own.address.replace(/\d+$/, "253")];
  const ELSEWHERE = "203.0.113.2";
  const rule = (group: string) =>
    `<rsc_location rsc="${group}"><rule><expression attribute="${mark}"/><expression attribute="${hold(group)}"/></rule></rsc_location>`;

  /** Shop runs where the disk is promoted, and Mail where Shop runs. Web has no data. */
  function alpha(ownGroups = ["Web", "Shop", "Mail"]) {
    const attributes = { alpha: new Map<string, string>(), bravo: new Map<string, string>() };
    const world = { hasLink: true, standbys: [ELSEWHERE], isStandbyHeard: true, gateway: "silent" as Answer };
    const states = () =>
      Object.entries(attributes).map(([node, values]) => {
        const pairs = [...values].map(([name, value]) => `<nvpair name="${name}" value="${value}"/>`);
        return `<node_state uname="${node}" join="member"><transient_attributes>${pairs.join("")}</transient_attributes></node_state>`;
      });
    const cib = () =>
      parseXml(`<cib><configuration><resources>
        <group id="Web"/><group id="Shop"><primitive id="Files"/></group><group id="Mail"/><primitive id="power" class="stonith"/>
        <clone id="Copies"><primitive id="Copy" class="ocf" provider="linbit" type="drbd"/></clone>
      </resources><constraints>
        ${["Web", "Shop", "Mail"].map(rule).join("")}
        <rsc_colocation rsc="Shop" with-rsc="Copies" score="INFINITY"/><rsc_colocation rsc="Mail" with-rsc="Files" score="INFINITY"/>
        <rsc_colocation rsc="Web" with-rsc="Shop" score="-100"/>
      </constraints></configuration><status>${states().join("")}</status></cib>`);
    const reached = new Set<string>();
    const watch = new NetworkWatch({
      async setAttribute(name, value) {
        if (value === null) attributes.alpha.delete(name);
        else attributes.alpha.set(name, value);
      },
      ownGroups: async () => ownGroups,
      ping(_target, _place, report) {
        const timer = setInterval(() => report(world.gateway), 1000);
        return () => clearInterval(timer);
      },
      answersPing: async () => world.isStandbyHeard,
      standbyAddresses: { "ocf:linbit:drbd": async () => world.standbys },
      reached: { has: (each) => reached.has(each), add: async (each) => void reached.add(each) },
      pathChanged: () => {},
    });
    /** Alpha's attributes after so many seconds, in the order in which they were set. */
    async function attributesAfter(seconds: number) {
      for (let i = 0; i < seconds; i++) {
        const adapters = [{ ...wired, carrier: world.hasLink }] as typeof interfaces;
        await watch.update({ cib: cib(), node: "alpha", interfaces: adapters, gateways: [gateway] });
        await vi.advanceTimersByTimeAsync(1000);
      }
      return [...attributes.alpha].map(([name, value]) => (name === mark ? value : name));
    }
    return { world, attributes, attributesAfter, cib };
  }
  const held = [hold("Shop"), hold("Mail"), "lost"];

  it("holds groups with replicated data before it reports a loss, and releases them when a standby is current", async () => {
    const { world, attributesAfter } = alpha();
    Object.assign(world, { hasLink: false, standbys: [] });
    expect(await attributesAfter(1)).toEqual(held);
    expect(await attributesAfter(60)).toEqual(held);
    world.standbys = [ELSEWHERE];
    expect(await attributesAfter(1)).toEqual(["lost"]);
    // The move itself interrupts the replication.
    world.standbys = [];
    expect(await attributesAfter(10)).toEqual(["lost"]);
  });

  it("holds them while their replication uses the lost network, until it is back", async () => {
    const { world, attributesAfter, cib } = alpha();
    Object.assign(world, { hasLink: false, standbys: [peer] });
    expect(await attributesAfter(60)).toEqual(held);
    expect(lostNetworks(cib(), ["alpha"])).toEqual([{ node: "alpha", subnet, held: ["Shop", "Mail"] }]);
    world.hasLink = true;
    expect(await attributesAfter(20)).toEqual(["here"]);
  });

  it("holds no group that runs elsewhere, which would attract it", async () => {
    const { world, attributesAfter } = alpha([]);
    world.hasLink = false;
    expect(await attributesAfter(1)).toEqual(["lost"]);
  });

  it("holds them while the standby does not answer on another subnet, which may share the cable", async () => {
    const { world, attributesAfter } = alpha();
    Object.assign(world, { hasLink: false, isStandbyHeard: false });
    expect(await attributesAfter(10)).toEqual(held);
  });

  it("reports a silent gateway only if every node has reached it, and while another node still does", async () => {
    const { world, attributes, attributesAfter } = alpha([]);
    expect(await attributesAfter(10)).toEqual([]);
    world.gateway = "answered";
    const [reached = ""] = await attributesAfter(10);
    world.gateway = "silent";
    expect(await attributesAfter(10)).toEqual([reached]);
    // Bravo notices the same silence a moment later.
    attributes.bravo.set(reached, "answers");
    expect(await attributesAfter(2)).toEqual([reached]);
    attributes.bravo.set(reached, "silent");
    expect(await attributesAfter(10)).toEqual([reached]);
    attributes.bravo.set(reached, "answers");
    expect(await attributesAfter(10)).toEqual([reached, "lost"]);
    attributes.bravo.set(reached, "silent");
    expect(await attributesAfter(5)).toEqual([reached, "here"]);
    attributes.bravo.set(reached, "answers");
    expect(await attributesAfter(5)).toEqual([reached, "lost"]);
    world.gateway = "answered";
    expect(await attributesAfter(10)).toEqual([reached, "here"]);
  });

  it("finds the fence devices that have failed on its node", () => {
    const { attributes, cib } = alpha();
    attributes.alpha.set("fail-count-power#start_0", "INFINITY").set("fail-count-Files#start_0", "1");
    expect([failedFenceDevices(cib(), "alpha"), failedFenceDevices(cib(), "bravo")]).toEqual([["power"], []]);
  });
});
