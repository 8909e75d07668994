import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { adopt } from "@/compiler/adopt/adopt";
import { cibFaults } from "@/compiler/adopt/cib-faults";
import { confFaults } from "@/compiler/adopt/conf-faults";
import { findingsOf } from "@/compiler/adopt/findings";
import { adoptFiles, previewAdoption } from "@/compiler/adopt/preview";
import { foundServers } from "@/compiler/adopt/testing/found-pair";
import { compile } from "@/compiler/compile";
import { confChanges } from "@/compiler/corosync-conf/conf-changes";
import { foundFile } from "@/lab/found/found-file";
import type { AdoptionFinding } from "@/protocol/adoption";

/** Two nodes of Corosync 2.4.6 formed a membership with each of these files. */
const confOf = (name: string) => readFileSync(`compiler/adopt/corosync-2/${name}.conf`, "utf8");
const cib = readFileSync("agent/pacemaker/recorded/2.0/cib.xml", "utf8");
/** Without a nodeid, Corosync takes the node's address as a number. */
const cibFor = (conf: string) =>
  conf.includes("nodeid")
    ? cib
    : cib.replace('<node id="1"', '<node id="3221225995"').replace('<node id="2"', '<node id="3221225996"');
const kindsOf = (findings: AdoptionFinding[]) =>
  findings.map(({ finding }) => finding.code.replace("found.", "")).filter((kind) => kind !== "fencing-off");

it.each([
  ["udpu", ["one-ring", "old-engine"]],
  ["udpu-rrp", ["old-engine", "not-encrypted"]],
  ["udpu-members", ["one-ring", "old-engine"]],
  ["multicast", ["one-ring", "old-engine"]],
  ["multicast-rrp-no-nodelist", ["old-engine"]],
])("Corosync 2's file %s is understood, and compiles to itself", (name, kinds) => {
  const conf = confOf(name);
  expect(confFaults(conf)).toEqual([]);
  const definition = adoptFiles(conf, cibFor(conf));
  const { nodes, findings } = previewAdoption(definition);
  expect(nodes.map((node) => node.name)).toEqual(["alpha", "bravo"]);
  expect(kindsOf(findings)).toEqual(kinds);
  expect(compile(definition, "masked").corosyncConf).toBe(conf);
});

const unlisted = confOf("multicast-rrp-no-nodelist");

it.each([
  ["rrp_mode: active", "", "an rrp_mode"],
  ["rrp_mode: active", "rrp_mode: both", "one of none"],
  ["ringnumber: 1", "ringnumber: 2", "0 or 1"],
  ["expected_votes: 2", "", "needs expected_votes"],
])("a file of Corosync 2 in which %j is %j is still faulty", (right, wrong, cause) => {
  expect(confFaults(unlisted.replace(right, wrong))).toMatchObject([
    { cause: expect.stringContaining(cause) },
  ]);
});

it("without a list of nodes, each server's own addresses in the bound networks are used", () => {
  const servers = foundServers("203.0.113", "198.51.100", "192.0.2");
  const { networks } = adopt({ corosyncConf: unlisted, cib: cibFor(unlisted), servers }).definition;
  expect(networks.map(({ interfaces }) => interfaces.map(({ address }) => address))).toEqual([
    ["192.0.2.11", "192.0.2.12"],
    ["198.51.100.11", "198.51.100.12"],
  ]);
});

it("a change of the first of two rings is drift", () => {
  expect(confChanges("", unlisted, unlisted.replace("239.255.1.1", "239.255.1.2"))).toHaveLength(1);
});

it("Pacemaker 2.0's CIB is understood, and named as old", () => {
  expect(cibFaults(cib)).toEqual([]);
  const { groups, findings } = previewAdoption(adoptFiles(foundFile("made-by-pcs.conf"), cib));
  expect(groups.map(({ name }) => name)).toEqual(["Web", "Roles"]);
  expect(findings.map(({ finding }) => finding.params.engine)).toContain("Pacemaker 2.0.5");
});

it("the installed version decides about a file that both versions accept", () => {
  const definition = adoptFiles(foundFile("transport-udpu.conf"), cib);
  const kindsWith = (corosync: string) =>
    kindsOf(findingsOf(definition, [{ packages: { corosync, pacemaker: "2.1.5" } }]));
  expect(kindsWith("2.4.6")).toEqual(["one-ring", "old-engine"]);
  expect(kindsWith("3.1.7")).toEqual(["one-network-udp", "not-encrypted"]);
});
