import { describe, expect, it } from "vitest";
import { adopt } from "@/compiler/adopt/adopt";
import { takeOverConf } from "@/compiler/adopt/take-over-conf";
import { adoptedPair, foundPair, withCharlie } from "@/compiler/adopt/testing/found-pair";
import { afterCompiling } from "@/compiler/compile";
import { clusterNameIn, engineNameOf } from "@/compiler/corosync-conf/engine-name";
import { applyEdits } from "@/compiler/editing/apply-edit";
import { clusterProperties, notedName, withNotedName } from "@/compiler/editing/cluster-properties";
import { withoutNode } from "@/compiler/editing/edit-nodes";
import { withWitness } from "@/compiler/editing/edit-witness";
import { goBack } from "@/compiler/safety/go-back";
import { confOf, exampleWitness } from "@/compiler/testing/definitions";
import { requireValid } from "@/compiler/validate-definition";
import { type Definition, definitionSchema } from "@/protocol/definition";
import { problemOf } from "@/protocol/testing/problem-of";

describe.each([
  ["a taken name", "hacluster"],
  ["blanks in its name", "My Shop (Berlin)"],
  ["no name", null],
])("an adopted cluster with %s", (_, found) => {
  const definition = adoptedPair(found, "berlin");
  const kept = { inConf: found ?? "", noted: found };
  const namesIn = (each: Definition) => ({ inConf: clusterNameIn(confOf(each)), noted: notedName(each) });

  it("has the console's name, and compiles to the corosync.conf that was found", () => {
    requireValid(definition);
    expect(definition.name).toBe("berlin");
    expect(engineNameOf(definition)).toBe(found ?? "");
    expect(confOf(definition)).toBe(foundPair(found).corosyncConf);
    expect(definitionSchema.parse(JSON.parse(JSON.stringify(definition)))).toEqual(definition);
  });

  it("keeps the name in corosync.conf and in Pacemaker when it is renamed and edited", () => {
    const edited = applyEdits(definition, [
      { type: "rename-cluster", name: "munich" },
      { type: "rename", id: "web", name: "site" },
    ]);
    expect(edited.name).toBe("munich");
    expect(confOf(edited)).toBe(foundPair(found).corosyncConf);
    expect(namesIn(edited)).toEqual(kept);
    expect(clusterProperties(edited)).toMatchObject({ name: "munich", engineName: found ?? "" });
  });

  it("keeps it when a node is added, and when the node is evicted", () => {
    const grown = afterCompiling(withCharlie(definition));
    expect(confOf(grown)).toContain("charlie");
    expect(namesIn(grown)).toEqual(kept);
    expect(namesIn(afterCompiling(withoutNode(grown, "charlie")))).toEqual(kept);
  });

  it("keeps both names on Go Back", () => {
    const renamed = applyEdits(definition, [{ type: "rename-cluster", name: "munich" }]);
    const back = goBack(renamed, definition);
    expect(back.name).toBe("munich");
    expect(confOf(back)).toBe(foundPair(found).corosyncConf);
    expect(namesIn(back)).toEqual(kept);
    // Pacemaker notes the name when a node becomes DC, which may be after the cluster was adopted.
    expect(namesIn(goBack(definition, withNotedName(definition, null)))).toEqual(kept);
  });

  it("keeps it when a change made by hand is taken over", () => {
    const { corosyncConf, servers } = foundPair(found);
    const byHand = corosyncConf.replace("transport: knet", "transport: knet\n  token: 5000");
    const taken = takeOverConf(definition, byHand, servers);
    expect(confOf(taken)).toBe(byHand);
    expect(taken.name).toBe("berlin");
  });
});

describe("a witness, which identifies clusters by their name in corosync.conf,", () => {
  it("knows an adopted cluster by that name, so the cluster can still be renamed in the console", () => {
    const witnessed = withWitness(adoptedPair("hacluster", "berlin"), exampleWitness);
    const renamed = applyEdits(witnessed, [{ type: "rename-cluster", name: "munich" }]);
    expect(clusterNameIn(confOf(renamed))).toBe("hacluster");
    expect(confOf(renamed)).toContain("model: net");
  });

  it.each(["My Shop (Berlin)", null])("is refused for the name %j, with the reason", (found) => {
    const problem = problemOf(() => withWitness(adoptedPair(found, "berlin"), exampleWitness));
    expect(problem?.detail).toEqual({ fields: { witness: "witness.engine-name" } });
  });
});

it("without a chosen name, an adopted cluster gets a free one", () => {
  const nameOf = (found: string | null, taken: string[]) =>
    adopt(foundPair(found), { taken }).definition.name;
  expect(nameOf("hacluster", [])).toBe("hacluster");
  expect(nameOf("hacluster", ["hacluster"])).toBe("hacluster-2");
  expect(nameOf(null, ["cluster"])).toBe("cluster-2");
});

it("a cluster made with the console gets its new name in corosync.conf too, also after Go Back", () => {
  const { foreignCorosyncConf: _, ...made } = adoptedPair("shop", "shop");
  const ours = definitionSchema.parse(made);
  const renamed = applyEdits(ours, [{ type: "rename-cluster", name: "store" }]);
  for (const each of [renamed, goBack(renamed, ours)]) {
    expect(clusterNameIn(confOf(each))).toBe("store");
    expect(notedName(each)).toBe("store");
  }
  expect(clusterProperties(renamed).engineName).toBeNull();
});

it("finds the name in a file with a million empty lines and blanks", () => {
  const name = `a${" ".repeat(1_000_000)}b`;
  expect(clusterNameIn(`${"\n".repeat(1_000_000)}totem {\n\tcluster_name: ${name} \r\n}`) === name).toBe(
    true,
  );
});
