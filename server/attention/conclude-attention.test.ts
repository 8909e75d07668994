import { describe, expect, it } from "vitest";
import type { Incident } from "@/protocol/history";
import {
  attentionWhen,
  betaLost,
  failure,
  NOW,
  nothing,
  quorumLost,
  type Reported,
  stateWhen,
  told,
  unplugged,
  webAddress,
} from "@/server/attention/testing/changed-reports";
import { ALPHA, BETA, sampleResource } from "@/server/clusters/sample-reports";

describe("the attention list", () => {
  it("is empty while all is well, and while a cluster is being created", () => {
    expect(attentionWhen(nothing)).toEqual([]);
    const stopped = ({ view }: Reported) => Object.assign(view, { engine: "stopped", pacemaker: null });
    const creation = { operationId: ALPHA };
    expect(attentionWhen(stopped, { creation, changing: true, previous: stateWhen(nothing) })).toEqual([]);
  });

  it("offers to resume or undo a creation that has ended half way", () => {
    const found = attentionWhen(nothing, { creation: { operationId: ALPHA }, previous: stateWhen(nothing) });
    expect(found.map(({ id, remedies }) => [id, remedies.map((remedy) => remedy.do)])).toEqual([
      ["creation-failed:Shop", ["resume-creation", "undo-creation", "show-operation"]],
    ]);
  });

  it("says of a cluster without quorum what it lacks, and nothing of each group", () => {
    const found = attentionWhen(quorumLost(betaLost(false), 2));
    expect(found[0]?.phrase.fallback).toBe(
      "Shop has no quorum (votes: 1, needed: 2). Services stay down until it has quorum again.",
    );
    expect(found.map(({ kind }) => kind)).not.toContain("group-down");
    // Its vote is missing. Confirming that it is off would not bring quorum back.
    expect(found[0]?.remedies).toEqual([{ do: "power-on", node: "beta" }]);
  });

  it("says of two nodes that were off whom the one that is back waits for, and that a person may confirm it off", () => {
    const found = attentionWhen(quorumLost(betaLost(true), 1));
    expect(found[0]?.phrase.fallback).toMatch(
      /^Shop waits for beta\. After a start it must see every node once/,
    );
    expect(found[0]?.remedies).toContainEqual({ do: "confirm-off", node: "beta" });
  });

  it("contains a partition and a stopped cluster", () => {
    const parted = attentionWhen(({ membership, pacemaker }, server) => {
      const own = server === ALPHA ? 0 : 1;
      membership.members = [own + 1];
      Object.assign(pacemaker.nodes[1 - own] ?? {}, { online: false });
    });
    expect(parted[0]).toMatchObject({ kind: "partitioned", level: "down" });
    const stopped = attentionWhen(({ view }) =>
      Object.assign(view, { engine: "stopped", pacemaker: null, membership: null }),
    );
    expect(stopped.map(told)).toEqual([
      ["cluster-stopped:Shop", "Shop is stopped on all nodes. No services are running.", ["start-cluster"]],
    ]);
  });

  it("contains an address that another machine uses, according to IPaddr2 and the nodes", () => {
    const collided = attentionWhen(({ pacemaker }) => {
      pacemaker.resources[0] = sampleResource("Address", null);
      pacemaker.failures = [failure("Address", "beta", "IPv4 address collision 192.0.2.30 [DAD]")];
    });
    expect(collided.find(({ kind }) => kind === "address-taken")).toMatchObject({ level: "down" });
    const twice = attentionWhen(({ report }, server) => {
      if (server === ALPHA) report.host?.interfaces[0]?.addresses.push(webAddress);
    });
    expect(twice.map(({ causes }) => causes[0]?.fallback)).toEqual(["It is also on alpha"]);
  });

  /** The warnings of a pair in which beta's server has these facts. */
  const idsWith = (host: object, tokenMs = 1000, hasWitness = true) =>
    attentionWhen(({ membership, report }, server) => {
      Object.assign(
        membership,
        { tokenMs },
        hasWitness && { device: { alive: true, casts: true, votes: 1 } },
      );
      if (server === BETA) Object.assign(report.host ?? {}, host);
    }).map(({ id }) => id);

  it.each([
    { tokenMs: 300, cpus: 1, hasWitness: true, ids: ["witness-too-fast:Shop"] },
    { tokenMs: 300, cpus: 2, hasWitness: true, ids: [] },
    { tokenMs: 1000, cpus: 1, hasWitness: true, ids: [] },
    { tokenMs: 300, cpus: 1, hasWitness: false, ids: [] },
  ])("warns of a witness with a short token on one processor: %j", ({ tokenMs, cpus, hasWitness, ids }) => {
    expect(idsWith({ cpus }, tokenMs, hasWitness)).toEqual(ids);
  });

  it.each([
    { cpus: 1, priorities: { corosync: 99, qdevice: 0 }, ids: ["witness-low-priority:Shop"] },
    { cpus: 2, priorities: { corosync: 99, qdevice: 0 }, ids: [] },
    { cpus: 1, priorities: { corosync: 99, qdevice: 99 }, ids: [] },
    { cpus: 1, priorities: { corosync: 0, qdevice: 0 }, ids: [] },
    { cpus: 1, priorities: undefined, ids: [] },
  ])("warns if Corosync can starve the witness's client: %j", ({ cpus, priorities, ids }) => {
    expect(idsWith({ cpus, realTimePriorities: priorities })).toEqual(ids);
  });

  it("contains a network that is down, a lost witness and a wrong clock", () => {
    expect(attentionWhen(unplugged).map(({ id }) => id)).toEqual(["network-down:Private"]);
    const device = { alive: false, casts: false, votes: 1 };
    const alone = attentionWhen(({ membership }) => Object.assign(membership, { device }));
    expect(alone.map(({ id }) => id)).toEqual(["witness-lost:Shop"]);
    const late = attentionWhen(({ report }, server) => {
      if (report.host && server === BETA) report.host.clock.offsetMs = -90_000;
    });
    expect(late.map(told)).toEqual([
      [
        "clock-wrong:beta",
        "The clock of beta is 90 s behind the others. Certificates may fail, and logs are out of order.",
        ["configure"],
      ],
    ]);
  });

  it("contains an agent that is silent or not understood, changes by other tools, and maintenance", () => {
    const refusal = { code: "reason.agent-too-old", params: {}, fallback: "too old" };
    const old = attentionWhen(({ report }, server) => {
      if (server === BETA) Object.assign(report, { connected: false, refusal });
    });
    expect(old.map(({ id, remedies }) => [id, remedies[0]?.do])).toEqual([
      ["agent-not-understood:beta", "update-agent"],
    ]);
    const drift = { since: 1, count: 2, changes: [] };
    expect(attentionWhen(nothing, { drift }).map(({ id }) => id)).toEqual(["drift:Shop"]);
    const kept = attentionWhen(({ pacemaker }) => Object.assign(pacemaker, { maintenance: true }));
    expect(kept.map(({ id, remedies }) => [id, remedies[0]?.do])).toEqual([
      ["maintenance:Shop", "end-maintenance"],
    ]);
  });

  it("keeps a line for each failure that the cluster answered by itself", () => {
    const incident: Incident = {
      id: 7,
      kind: "node",
      subject: "alpha",
      node: "alpha",
      network: null,
      begin: NOW - 60_000,
      end: NOW,
      phases: [],
      groups: [{ name: "Web", from: "alpha", to: "beta", outageMs: 4650, moreMs: 0 }],
      outcome: "failed-over",
      rejoinedAt: null,
    };
    const old = { ...incident, id: 3, begin: NOW - 4 * 24 * 3_600_000 };
    const [only, ...others] = attentionWhen(nothing, { incidents: [incident, old] });
    expect(others).toEqual([]);
    expect(only).toMatchObject({ id: "failover:7", level: "notice", since: NOW - 60_000 });
    expect([only?.phrase.fallback, only?.causes[0]?.fallback]).toEqual([
      "alpha failed.",
      "Web moved to beta, down for 4.65 s",
    ]);
    const groups = incident.groups.map((group) => ({ ...group, newOwnerWasAway: true as const }));
    const [powerCut] = attentionWhen(nothing, { incidents: [{ ...incident, groups }] });
    expect(powerCut?.phrase.fallback).toBe("alpha failed, and beta was down too.");
    const [cable] = attentionWhen(nothing, {
      incidents: [{ ...incident, kind: "resource", subject: "nginx", node: "alpha", network: "public" }],
    });
    expect(cable?.phrase.fallback).toBe("alpha lost the network public.");
  });
});
