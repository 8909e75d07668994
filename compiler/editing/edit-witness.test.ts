import { describe, expect, it } from "vitest";
import { afterCompiling } from "@/compiler/compile";
import { readSections, sameConf, sectionsNamed, valueIn } from "@/compiler/corosync-conf/sections";
import { applyEdit } from "@/compiler/editing/apply-edit";
import { withNode, withoutNode } from "@/compiler/editing/edit-nodes";
import { withoutWitness, withWitness } from "@/compiler/editing/edit-witness";
import { triedDefinition } from "@/compiler/editing/testing/bad-edits";
import { addedNode, confOf, serverIdOf, exampleWitness as witness } from "@/compiler/testing/definitions";
import type { Definition } from "@/protocol/definition";
import { problemOf } from "@/protocol/testing/problem-of";

const two = triedDefinition();
const three = withNode(two, addedNode("gamma", {}, 9));
const quorumOf = (definition: Definition) => sectionsNamed(readSections(confOf(definition)), "quorum")[0];
const deviceOf = (definition: Definition) => sectionsNamed(quorumOf(definition), "device")[0];

describe("a witness", () => {
  it("has one vote between two nodes, which are no two_node cluster then, over TLS only", () => {
    const definition = withWitness(two, witness);
    expect(valueIn(quorumOf(two), "two_node")).toBe("1");
    expect(valueIn(quorumOf(definition), "two_node")).toBeUndefined();
    expect(valueIn(deviceOf(definition), "votes")).toBe("1");
    const net = sectionsNamed(deviceOf(definition), "net")[0];
    expect(["host", "algorithm", "tls"].map((key) => valueIn(net, key))).toEqual([
      witness.address,
      "ffsplit",
      "required",
    ]);
  });

  it("of three nodes has two, so that the last one goes on with it", () => {
    const device = deviceOf(withWitness(three, witness));
    expect(valueIn(device, "votes")).toBe("2");
    expect(valueIn(sectionsNamed(device, "net")[0], "algorithm")).toBe("lms");
  });

  it("follows the number of nodes, and is none for a single one", () => {
    const shrunk = withoutNode(withWitness(three, witness), "gamma");
    expect(valueIn(deviceOf(shrunk), "votes")).toBe("1");
    const last = withoutNode(shrunk, "beta");
    expect([last.witness, deviceOf(last)]).toEqual([null, undefined]);
  });

  it("holds the cluster's name, which its nodes keep in memory", () => {
    const definition = withWitness(two, witness);
    const rename = (name: string) => applyEdit(definition, { type: "rename-cluster", name });
    expect(problemOf(() => rename("other"))?.detail).toEqual({ fields: { name: "cluster.has-witness" } });
    expect(rename(definition.name)).toEqual(definition);
  });

  it.each([
    ["serverId", serverIdOf(1)],
    ["address", "198.51.100.10"],
  ])("does not have the %s of a node", (field, value) => {
    const problem = problemOf(() => withWitness(two, { ...witness, [field]: value }));
    expect(problem?.detail).toEqual({ fields: { [`witness.${field}`]: "witness.is-node" } });
  });
});

describe("in a corosync.conf made elsewhere", () => {
  const foreign = {
    ...two,
    foreignCorosyncConf: confOf(two).replace("version: 2", "version: 2\n    max_messages: 20"),
  };

  it("it comes, and goes again without a trace", () => {
    const definition = afterCompiling(withWitness(foreign, witness));
    expect(confOf(definition)).toContain("max_messages: 20");
    expect(valueIn(quorumOf(definition), "two_node")).toBeUndefined();
    expect(valueIn(deviceOf(definition), "votes")).toBe("1");
    const back = afterCompiling(withoutWitness(definition));
    expect(sameConf(confOf(back), confOf(foreign))).toBe(true);
  });

  it("a device that is not ours is left alone", () => {
    const device =
      "device {\n        model: net\n        net {\n            host: 203.0.113.9\n        }\n    }\n";
    const theirs = {
      ...foreign,
      foreignCorosyncConf: foreign.foreignCorosyncConf.replace("two_node: 1\n", device),
    };
    expect(confOf(theirs)).toContain("203.0.113.9");
    expect(problemOf(() => withWitness(theirs, witness))?.code).toBe("witness.made-elsewhere");
  });
});
