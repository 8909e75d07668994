import { describe, expect, it } from "vitest";
import { adopted } from "@/compiler/cib-model/testing/sections";
import { clusterOptionsOf, isFencingEnabled } from "@/compiler/editing/cluster-objects";
import { applyFencingEdit } from "@/compiler/editing/fence-devices";
import { fencingState } from "@/compiler/editing/fencing-state";
import { withValue } from "@/compiler/editing/name-values";
import { shopDefinition } from "@/compiler/editing/testing/shop-definition";
import { withSections } from "@/compiler/testing/definitions";

const pair = (value: string) => `<nvpair id="p-${value}" name="stonith-enabled" value="${value}"/>`;
const set = (id: string, score: string, inside: string) =>
  `<cluster_property_set id="${id}"${score && ` score="${score}"`}>${inside}</cluster_property_set>`;
const rule = '<rule id="r" score="1"><date_expression id="d" operation="gt" start="2026-01-01"/></rule>';
const [on, off] = [pair("true"), pair("false")];
const shop = (sets: string) => {
  const { clusterOptions } = adopted(`<crm_config>${sets}</crm_config>`);
  return withSections(shopDefinition(), { clusterOptions });
};

describe("whether Pacemaker fences", () => {
  it.each([
    ["where nothing is said", "", "on"],
    ["where it is told not to", set("a", "", off), "off"],
    ["by the set with the higher score", set("a", "", on) + set("b", "5", off), "off"],
    [
      "by the set with the higher score, also where it stands first",
      set("a", "5", on) + set("b", "", off),
      "on",
    ],
    ["by scores without an end", set("a", "2000000", on) + set("b", "INFINITY", off), "perhaps"],
    [
      "by Pacemaker's own set before any score",
      set("b", "INFINITY", off) + set("cib-bootstrap-options", "", on),
      "on",
    ],
    ["by two with the same score", set("a", "", on) + set("b", "", off), "perhaps"],
    ["by a rule that may hold", set("a", "5", rule + off) + set("b", "", on), "perhaps"],
    ["by a rule that may hold, and nothing else", set("a", "", rule + off), "perhaps"],
    ["by a rule that may not hold, below it off", set("a", "5", rule + on) + set("b", "", off), "perhaps"],
    ["by a rule that does not matter", set("a", "5", on) + set("b", "", rule + off), "on"],
    ["by a rule that says the same", set("a", "5", rule + off) + set("b", "", off), "off"],
    [
      "by a pair that stands for another",
      set("a", "5", '<nvpair id-ref="q" name="stonith-enabled"/>') +
        set("b", "", '<nvpair id="q" name="other" value="no"/>'),
      "off",
    ],
    [
      "by a set that is not understood",
      set("a", "5", off).replace("score", 'unknown="1" score') + set("b", "", on),
      "perhaps",
    ],
  ])("%s", (_what, sets, state) => {
    expect(fencingState(shop(sets))).toBe(state);
    expect(isFencingEnabled(shop(sets))).toBe(state === "on");
  });
});

describe("the option's new name, which older versions of Pacemaker ignore,", () => {
  const renamed = (value: string) => pair(value).replaceAll("stonith", "fencing").replace("p-", "n-");
  it.each([
    ["alone", renamed("false"), "off"],
    ["with the old one, alike", off + renamed("false"), "off"],
    ["with the old one, differently", off + renamed("true"), "perhaps"],
  ])("%s", (_what, pairs, state) => {
    expect(fencingState(shop(set("a", "", pairs)))).toBe(state);
  });

  it("is changed together with the old one", () => {
    const before = shop(set("a", "", renamed("false")));
    const after = applyFencingEdit(before, { type: "set-fencing", enabled: true, confirmNoFencing: null });
    expect(fencingState(after)).toBe("on");
  });
});

it("startup-fencing=false counts as fencing off, until fencing is switched on", () => {
  const before = shop(set("a", "", `${on}<nvpair id="s" name="startup-fencing" value="false"/>`));
  const after = applyFencingEdit(before, { type: "set-fencing", enabled: true, confirmNoFencing: null });
  expect([before, after].map(fencingState)).toEqual(["off", "on"]);
});

it("of sets with the same score the last one counts, for Pacemaker too", () => {
  const definition = shop(set("a", "", on) + set("b", "", off));
  expect(clusterOptionsOf(definition)["stonith-enabled"]).toBe("false");
});

it("of several sets the one with the highest score says an option, and is the one that is changed", () => {
  const definition = shop(set("a", "", on) + set("b", "5", off));
  expect(clusterOptionsOf(definition)["stonith-enabled"]).toBe("false");
  const { clusterOptions = [] } = definition.configuration;
  const changed = withValue(clusterOptions, "new", "stonith-enabled", "true");
  expect(fencingState(withSections(definition, { clusterOptions: changed }))).toBe("on");
});
