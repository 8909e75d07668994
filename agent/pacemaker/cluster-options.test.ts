import { describe, expect, it } from "vitest";
import { mergeOptions } from "@/agent/pacemaker/cluster-options";
import { recorded } from "@/agent/testing/files";
import { optionProblems } from "@/compiler/editing/option-problems";
import { optionsSetElsewhere } from "@/protocol/cluster-options";

/** `pacemaker-DAEMON metadata`. */
const optionsOf = (version: string) =>
  mergeOptions(
    ["schedulerd", "controld", "based"].map((daemon) =>
      recorded(`pacemaker/options-${daemon}${version}.xml`),
    ),
  ).parameters;
/** Of Debian 12's Pacemaker 2.1.5, and Debian 13's 3.0.0. */
const [older, newer] = [optionsOf(""), optionsOf("-3.0")];
const namesOf = (options: typeof older) => options.map(({ name }) => name);

describe("the cluster options that a real Pacemaker describes", () => {
  it("are of all its daemons, each once", () => {
    const names = namesOf(older);
    expect(names).toEqual(
      expect.arrayContaining(["no-quorum-policy", "cluster-recheck-interval", "enable-acl"]),
    );
    expect(new Set(names).size).toBe(names.length);
    expect(optionsSetElsewhere.filter((name) => !names.includes(name))).toEqual([
      "last-lrm-refresh",
      "fencing-enabled", // of newer versions
    ]);
  });

  it("are all fine with their own defaults", () => {
    for (const options of [older, newer]) {
      const defaults = options.flatMap(({ name, default: value }) => (value ? [[name, value]] : []));
      expect(defaults.length).toBeGreaterThan(30);
      expect(optionProblems(options, Object.fromEntries(defaults))).toEqual({});
    }
  });

  it("differ by version, and one that this Pacemaker lacks is refused at its field", () => {
    expect(namesOf(older).filter((name) => !namesOf(newer).includes(name))).toEqual(["remove-after-stop"]);
    expect(namesOf(newer).filter((name) => !namesOf(older).includes(name))).toEqual(["node-pending-timeout"]);
    const wanted = { "remove-after-stop": "true", "node-pending-timeout": "2h" };
    expect(optionProblems(newer, wanted)).toEqual({ "options.remove-after-stop": "option.unknown" });
    expect(optionProblems(older, wanted)).toEqual({ "options.node-pending-timeout": "option.unknown" });
  });

  it("refuse what Pacemaker would not understand, each by its kind", () => {
    const wrong = {
      "no-quorum-policy": "perhaps",
      "batch-limit": "many",
      "cluster-delay": "soon",
      "enable-acl": "maybe",
      "load-threshold": "80",
      "made-up": "1",
    };
    expect(optionProblems(older, wrong)).toEqual({
      "options.no-quorum-policy": "option.not-select",
      "options.batch-limit": "option.not-integer",
      "options.cluster-delay": "option.not-time",
      "options.enable-acl": "option.not-boolean",
      "options.load-threshold": "option.not-percentage",
      "options.made-up": "option.unknown",
    });
    expect(optionProblems(older, { "made-up": null, "cluster-delay": "PT2M" })).toEqual({});
  });
});
