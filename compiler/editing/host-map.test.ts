import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { fencePrimitivesOf } from "@/compiler/editing/cluster-objects";
import { withNode, withoutNode } from "@/compiler/editing/edit-nodes";
import { changePrimitive } from "@/compiler/editing/find-resource";
import { readHostMap, writeHostMap } from "@/compiler/editing/host-map";
import { valuesOf, withValue } from "@/compiler/editing/name-values";
import { triedDefinition } from "@/compiler/editing/testing/bad-edits";
import { addedNode } from "@/compiler/testing/definitions";
import type { Definition } from "@/protocol/definition";
import { isPlug } from "@/protocol/names";

describe("pcmk_host_map", () => {
  it.each([
    ["alpha:VM\\ alpha;bravo:VM\\ bravo", { alpha: "VM alpha", bravo: "VM bravo" }],
    ["alpha:1;bravo:2", { alpha: "1", bravo: "2" }],
    ["alpha=1 bravo=2\tcharlie:3", { alpha: "1", bravo: "2", charlie: "3" }],
    ["alpha:2,3;;bravo:a\\:b\\=c\\;d;", { alpha: "2,3", bravo: "a:b=c;d" }],
    ["alpha; bravo:2", { bravo: "2" }],
    ["", {}],
  ])("%j is read as Pacemaker reads it", (text, plugs) => {
    expect(readHostMap(text)).toEqual(plugs);
  });

  it("gives back every plug that was written into it", () => {
    const node = fc.stringMatching(/^[a-z][a-z0-9.-]{0,20}$/);
    const plug = fc.string({ minLength: 1, maxLength: 40 }).filter((text) => !text.includes("\\"));
    fc.assert(
      fc.property(fc.dictionary(node, plug), (plugs) => {
        expect(readHostMap(writeHostMap(plugs))).toEqual({ ...plugs });
      }),
    );
  });

  it("takes what machines are called in VMware for a plug, and nothing that it cannot write", () => {
    expect(["VM alpha", "web (old)", "a:b=c;d", "2,3"].map(isPlug)).toEqual(Array(4).fill(true));
    expect(["", " alpha", "alpha ", "a\\b", "a\tb"].map(isPlug)).toEqual(Array(5).fill(false));
  });

  it("with escaped blanks still fences every node after one was added and one evicted", () => {
    const map = "alpha:VM\\ one;beta:VM\\ two";
    const found = changePrimitive(triedDefinition(), "Power", (power) => ({
      ...power,
      instanceAttributes: withValue(power.instanceAttributes, "Power.attributes", "pcmk_host_map", map),
    }));
    const mapOf = (definition: Definition) =>
      valuesOf(fencePrimitivesOf(definition)[0]?.instanceAttributes ?? []).pcmk_host_map;
    const added = withNode(found, addedNode("later", { plugs: { Power: "VM later" } }));
    expect(mapOf(added)).toBe(`${map};later:VM\\ later`);
    expect(mapOf(withoutNode(added, "alpha"))).toBe("beta:VM\\ two;later:VM\\ later");
  });
});
