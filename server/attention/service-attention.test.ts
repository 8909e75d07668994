import { describe, expect, it } from "vitest";
import { phrase } from "@/protocol/phrase";
import { groupNoStandby } from "@/server/attention/kinds/group-no-standby";
import type { Situation } from "@/server/attention/situation";
import {
  alphaPaused,
  attentionWhen,
  failure,
  isStopped,
  NOW,
  nothing,
  type Reported,
  stateWhen,
  told,
} from "@/server/attention/testing/changed-reports";
import { sampleDefinition, sampleReports, sampleResource } from "@/server/clusters/sample-reports";

describe("the attention list", () => {
  it("says that a service is down, what failed on which nodes and what its agent printed", () => {
    const state = stateWhen(({ pacemaker }) => {
      pacemaker.resources = [sampleResource("Address", null), sampleResource("Power", "alpha")];
      pacemaker.failures = ["beta", "alpha"].map((node) => failure("Address", node, "no such interface"));
    });
    expect(state).toMatchObject({ state: "down", survives: 0, groups: { Web: { state: "failed" } } });
    const [first] = state.attention;
    expect(first && told(first)).toEqual([
      "group-down:Web",
      "Web is down: Address failed on alpha, beta.",
      ["show-log", "bring-online"],
    ]);
    expect(first?.causes.map(({ fallback }) => fallback)).toEqual(["alpha, beta: no such interface"]);
  });

  it("says nothing of a service that an administrator took offline", () => {
    const offline = ({ pacemaker }: Reported) => {
      pacemaker.resources[0] = { ...sampleResource("Address", null), targetRole: "stopped" };
    };
    expect(attentionWhen(offline)).toEqual([]);
  });

  it("waits a moment before it calls a service down: each failover stops it briefly", () => {
    const stopped = isStopped("Address");
    const previous = stateWhen(nothing, { now: NOW });
    const first = stateWhen(stopped, { previous });
    expect(first.attention).toEqual([]);
    expect(first.state).toBe("degraded");
    const reports = sampleReports(NOW + 3000);
    for (const { view } of Object.values(reports))
      if (view?.pacemaker) view.pacemaker.resources[0] = sampleResource("Address", null);
    const later = stateWhen(nothing, { previous: first, reports, now: NOW + 3000 });
    expect([later.state, later.attention[0]?.id]).toEqual(["down", "group-down:Web"]);
  });

  it("says that a group has no standby while the other node's health is red", () => {
    const state = stateWhen(({ pacemaker }) => {
      const alpha = pacemaker.nodes.find(({ name }) => name === "alpha");
      if (alpha) alpha.health = "red";
    });
    expect(state.nodes.alpha).toMatchObject({ state: "up", reason: { code: "reason.health-red" } });
    expect(state.survives).toBe(0);
    const item = state.attention.find(({ kind }) => kind === "group-no-standby");
    expect(item?.causes.map(({ code }) => code)).toEqual(["attention.obstacle.unhealthy"]);
  });

  it("says which nodes have to come back before anything can run", () => {
    const [first] = attentionWhen(({ pacemaker }) => {
      pacemaker.resources[0] = sampleResource("Address", null);
      for (const node of pacemaker.nodes) node.standby = true;
    });
    expect(first && told(first)).toEqual([
      "group-down:Web",
      "Web is down: no node can run it now.",
      ["resume", "resume"],
    ]);
  });

  it("contains a group without a standby, with the reason, and offers to resume the node", () => {
    const state = stateWhen(alphaPaused);
    expect(state).toMatchObject({ state: "degraded", survives: 0 });
    expect(state.attention.map(told)).toEqual([
      ["group-no-standby:Web", "Web has no standby. If beta fails, it goes down.", ["resume"]],
    ]);
    expect(state.attention[0]?.causes[0]?.fallback).toBe("Paused: alpha");
  });

  it("offers to resume the paused standby also beside a node that is up, but lacks the data", () => {
    const state = stateWhen(alphaPaused);
    const cluster = {
      ...state,
      nodes: { ...state.nodes, gamma: { ...state.nodes.beta, name: "gamma" } },
      dataGaps: [{ group: "Web", node: "gamma", reason: phrase("reason.folder-stopped") }],
    };
    const nodes = [...sampleDefinition.nodes, { ...sampleDefinition.nodes[1], name: "gamma" }];
    const situation = { cluster, definition: { ...sampleDefinition, nodes } } as unknown as Situation;
    expect(groupNoStandby(situation).flatMap(({ remedies }) => remedies)).toEqual([
      { do: "resume", node: "alpha" },
    ]);
  });

  it("counts a node on which the group failed for good as no standby, and cleans that up", () => {
    const state = stateWhen(({ pacemaker }) => {
      pacemaker.failCounts = [{ resource: "Address", node: "alpha", count: 1_000_000, at: 1 }];
    });
    expect(state.survives).toBe(0);
    expect(state.attention.map(told)).toEqual([
      ["group-no-standby:Web", "Web has no standby. If beta fails, it goes down.", ["clean"]],
    ]);
  });

  it("says the same as the status bar where the owner is paused and another node is up", () => {
    const definition = {
      ...sampleDefinition,
      nodes: sampleDefinition.nodes.map((node) =>
        node.name === "beta" ? { ...node, paused: { keeps: [] } } : node,
      ),
    };
    const state = stateWhen(nothing, { definition });
    expect(state.nodes.beta?.state).toBe("paused");
    expect([state.survives, state.attention]).toEqual([1, []]);
  });

  it("contains a resource that could not be stopped, and one that does not finish stopping", () => {
    const blockedBy = (operation: string) =>
      attentionWhen(({ pacemaker }) => {
        Object.assign(pacemaker.resources[0] ?? {}, { blocked: true, failed: true });
        pacemaker.failures = [{ ...failure("Address", "beta", ""), operation }];
      }).find(({ id }) => id === "resource-blocked:Address")?.phrase.fallback;
    expect(blockedBy("stop")).toMatch(/^Address could not be stopped on beta/);
    expect(blockedBy("monitor")).toMatch(/^Address failed on beta. Because of its settings/);
    const stopping = ({ pacemaker }: Reported) =>
      Object.assign(pacemaker.resources[0] ?? {}, { role: "stopping" });
    const previous = stateWhen(stopping, { previous: stateWhen(nothing) });
    const { Address } = previous.resources;
    if (!Address) throw new Error("the sample has another shape");
    expect(attentionWhen(stopping, { previous })).toEqual([]);
    const since = { ...previous, resources: { Address: { ...Address, since: NOW - 30_000 } } };
    expect(attentionWhen(stopping, { previous: since }).map(told)).toEqual([
      ["group-stuck:Web", "Web is stuck: Address does not stop on beta.", ["show-log", "fence", "show-why"]],
    ]);
  });
});
