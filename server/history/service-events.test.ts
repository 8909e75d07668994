import { describe, expect, it } from "vitest";
import { type IncidentCluster, incidentsOf } from "@/server/history/incidents";
import { event } from "@/server/history/testing/sample-events";

const cluster: IncidentCluster = {
  groups: [
    { name: "Shop", resources: ["Address"] },
    { name: "Replicas", resources: ["Database"], cloning: "promotable", partOf: "Shop" },
    { name: "Farm", resources: ["Server"], cloning: "clone" },
  ],
};

/** Each line: second, kind, node and resource. */
const eventsOf = (text: string) =>
  text
    .trim()
    .split("\n")
    .map((line) => {
      const [second, kind = "", node = "", resource = null] = line.trim().split(/ +/);
      return event(Number(second) * 1000, resource ? `resource-${kind}` : kind, node, resource);
    });
const boot = `
  1 started alpha Database
  2 started bravo Database
  3 promoted alpha Database
  4 started alpha Address
  5 started alpha Server
  6 started bravo Server`;
const incidentsAfter = (text: string) => incidentsOf(eventsOf(boot + text), cluster);

describe("incidents of clones", () => {
  it("a crash of the primary lasts until the promotion, and does not stop the farm", () => {
    const [incident, ...others] = incidentsAfter(`
      1000 node-lost alpha
      1002 fenced alpha
      1020 promoted bravo Database
      1021 started bravo Address
      1100 node-up alpha
      1105 started alpha Database
      1106 started alpha Server`);
    expect(others).toEqual([]);
    expect(incident?.outcome).toBe("failed-over");
    expect(incident?.groups).toEqual([
      { name: "Shop", from: "alpha", to: "bravo", outageMs: 21_000, moreMs: 0 },
      { name: "Replicas", from: "alpha", to: "bravo", outageMs: 20_000, moreMs: 0, partOf: "Shop" },
    ]);
  });

  it("a crash of the standby stops nothing", () => {
    expect(incidentsAfter("\n1000 node-lost bravo\n1002 fenced bravo")).toMatchObject([
      { outcome: "fenced", groups: [] },
    ]);
  });

  it("writes that wait for a standby are out from its loss until it is fenced", () => {
    const groups = cluster.groups.map((each) =>
      each.name === "Shop" ? { ...each, waitsFor: ["Database"] } : each,
    );
    const groupsAfter = (text: string, isPair = false) =>
      incidentsOf(eventsOf(text), { groups, isPair })[0]?.groups;
    const crash = (node: string) => `\n1000 node-lost ${node}\n1037 fenced ${node}`;
    const waited = { name: "Shop", outageMs: 37_000, moreMs: 0, waited: true };
    expect(groupsAfter(boot + crash("bravo"))).toEqual([{ ...waited, from: "alpha", to: "alpha" }]);
    expect(groupsAfter(crash("bravo"), true)).toMatchObject([waited]);
    expect(groupsAfter(boot + crash("charlie"))).toEqual([]);
    expect(groupsAfter(`${boot}\n9 stopped bravo Database${crash("bravo")}`, true)).toEqual([]);
    expect(groupsAfter(`${boot}\n9 stopped alpha Address${crash("bravo")}`)).toEqual([]);
    expect(groupsAfter(boot + crash("alpha"))?.filter((group) => group.waited)).toEqual([]);
  });

  it("a primary that fails on a running node is a failover of its application, from that failure on", () => {
    const incidents = incidentsAfter(`
      1000 failed alpha Database
      1003 stopped alpha Address
      1004 demoted alpha Database
      1005 stopped alpha Database
      1025 promoted bravo Database
      1026 started bravo Address
      1040 started alpha Database`);
    expect(incidents).toMatchObject([
      {
        subject: "Database",
        outcome: "failed-over",
        groups: [{ partOf: "Shop" }, { name: "Shop", to: "bravo", outageMs: 26_000 }],
      },
    ]);
  });

  it.each(["Database", "Server"])(
    "a failed instance of %s is one incident without an outage while another serves",
    (name) => {
      const incidents = incidentsAfter(`
      1000 failed bravo ${name}
      1001 stopped bravo ${name}
      1005 failed bravo ${name}`);
      expect(incidents).toMatchObject([
        { subject: name, node: "bravo", outcome: "kept-serving", groups: [] },
      ]);
    },
  );

  it("the loss of a clone's last instance is an outage", () => {
    const [incident] = incidentsAfter(`
      500 stopped alpha Server
      1000 node-lost bravo
      1002 fenced bravo
      1010 started alpha Server`);
    expect(incident?.groups).toMatchObject([{ name: "Farm", from: "bravo", to: "alpha", outageMs: 10_000 }]);
  });

  it("instances that fail together are an outage", () => {
    const [incident] = incidentsAfter(`
      1000 failed alpha Server
      1001 failed bravo Server
      1002 stopped alpha Server
      1003 stopped bravo Server
      1005 started alpha Server`);
    expect(incident?.groups).toMatchObject([{ name: "Farm", outageMs: 4000 }]);
  });

  it("a planned move of the primary is no incident", () => {
    expect(
      incidentsAfter(`
      1000 stopped alpha Address
      1001 demoted alpha Database
      1002 promoted bravo Database
      1003 started bravo Address`),
    ).toEqual([]);
  });
});
