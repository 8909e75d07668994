import { describe, expect, it } from "vitest";
import { featureConclusions } from "@/features/server";
import type { Attention } from "@/protocol/attention";
import { phrase } from "@/protocol/phrase";
import type { Trouble } from "@/server/attention/situation";
import {
  attentionWhen,
  betaLost,
  nothing,
  quorumLost,
  type Reported,
  unplugged,
} from "@/server/attention/testing/changed-reports";
import { sampleResource } from "@/server/clusters/sample-reports";
import { withFenceDevice } from "@/server/clusters/testing/fence-edit";

/** What a feature says about the data of Web. */
const aboutData = (level: Trouble["level"], clues: Partial<Trouble>) => {
  const trouble: Trouble = {
    kind: "disk-not-protected",
    level,
    about: { kind: "resource", name: "Address" },
    phrase: phrase("attention.failed", { name: "Address" }),
    causes: [],
    since: null,
    remedies: [{ do: "choose-data", resource: "Address" }],
    ...clues,
  };
  return { features: { ...featureConclusions, troubles: [() => [trouble]] } };
};
const tree = (items: Attention[]) => items.map(({ id, causedBy }) => (causedBy ? `${id} < ${causedBy}` : id));

const betaDown = (webOn: string | null) => (reported: Reported, server: string) => {
  betaLost(false)(reported, server);
  reported.pacemaker.resources[0] = sampleResource("Address", webOn);
};

describe("one cause is one row", () => {
  it("a node that is down explains the risks that end with its return", () => {
    const items = attentionWhen(betaDown("alpha"), aboutData("at-risk", { lacks: ["beta"] }));
    expect(tree(items)).toEqual([
      "node-down:beta",
      "disk-not-protected:Address < node-down:beta",
      "group-no-standby:Web < node-down:beta",
    ]);
    expect(items[1]?.applications).toEqual(["Web"]);
  });

  it("an outage that waits for that node leads, and its first button brings the node back", () => {
    const items = attentionWhen(betaDown(null), aboutData("down", { lacks: ["beta"] }));
    expect(tree(items)).toEqual([
      "group-down:Web < disk-not-protected:Address",
      "disk-not-protected:Address",
      "node-down:beta < disk-not-protected:Address",
    ]);
    expect(items[1]?.remedies.map((remedy) => remedy.do)).toEqual(["power-on", "choose-data"]);
  });

  it.each([
    ["has no node to wait for", {}],
    ["also lacks a node that is up", { lacks: ["beta", "alpha"] }],
  ])("a problem that %s keeps its own row", (_, clues) => {
    const items = attentionWhen(betaDown("alpha"), aboutData("at-risk", clues));
    expect(tree(items)).toContain("disk-not-protected:Address");
  });

  it("a broken network explains a replication that is cut between running nodes, and nothing else", () => {
    const when = (isDisconnected: boolean) =>
      tree(attentionWhen(unplugged, aboutData("at-risk", { lacks: ["alpha"], isDisconnected })));
    expect(when(true)).toEqual(["disk-not-protected:Address < network-down:Private", "network-down:Private"]);
    expect(when(false)).toEqual(["disk-not-protected:Address", "network-down:Private"]);
  });

  it("a cluster without reports explains its silent agents, which do not claim that it keeps running", () => {
    const items = attentionWhen(({ report }) => Object.assign(report, { connected: false }));
    expect(tree(items)).toEqual([
      "cluster-unknown:Shop",
      "agent-silent:alpha < cluster-unknown:Shop",
      "agent-silent:beta < cluster-unknown:Shop",
    ]);
    expect(items[1]?.phrase.fallback).toBe("The agent on alpha does not answer. The server may be off.");
  });

  it("a lost quorum explains the outages, and names their applications", () => {
    const items = attentionWhen(quorumLost(betaDown(null), 2), aboutData("down", {}));
    expect(items.filter(({ causedBy }) => !causedBy)).toMatchObject([
      { id: "quorum-lost:Shop", applications: ["Web"] },
    ]);
  });
});

it("a fencing delay that is too short for its device is on the list", () => {
  const definition = withFenceDevice({ delay: { node: "alpha", seconds: 2 } });
  const answeredIn = (tookMs: number) => {
    const answers = [{ from: "alpha", target: "beta", power: "on" as const, text: "", tookMs }];
    return attentionWhen(nothing, {
      definition,
      fenceTests: { Power: { at: 1, by: "root", current: true, answers } },
    });
  };
  expect(answeredIn(300)).toEqual([]);
  expect(answeredIn(3000).map(({ phrase }) => phrase.fallback)).toEqual([
    expect.stringContaining("The fencing delay for alpha must be at least 5 s, but is 2 s."),
  ]);
});
