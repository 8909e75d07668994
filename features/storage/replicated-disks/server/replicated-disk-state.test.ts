import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { definitionOfPlan } from "@/compiler/plan/definition-of-plan";
import { parseDrbdStatus } from "@/features/storage/replicated-disks/agent/drbd-status";
import type { DrbdVolume, ReplicatedDisk } from "@/features/storage/replicated-disks/protocol";
import { diskNotProtected } from "@/features/storage/replicated-disks/server/disk-not-protected";
import { replicatedDisksPart } from "@/features/storage/replicated-disks/server/replicated-disk-state";
import { clusterPlanSchema } from "@/protocol/cluster-plan";
import type { Situation } from "@/server/attention/situation";
import { collectEvidence } from "@/server/clusters/evidence";
import { sampleDefinition, samplePlan, sampleReports } from "@/server/clusters/sample-reports";

const NOW = 1_000_000;
const drbd = { name: "Data", type: "ocf:linbit:drbd", parameters: { drbd_resource: "r0" } };
const definition = definitionOfPlan(
  clusterPlanSchema.parse({ ...samplePlan, groups: [{ name: "Disk", resources: [drbd] }] }),
);

/** What a node of the recordings told. */
function told(name: string, change: Partial<DrbdVolume> = {}): DrbdVolume[] {
  const status = readFileSync(new URL(`../agent/recorded/${name}.txt`, import.meta.url), "utf8");
  return parseDrbdStatus(status).map(({ minor: _, ...volume }) => ({
    ...volume,
    generation: null,
    ...change,
  }));
}

/** A disconnected copy that has gone on from the generation that both had. */
const apart = (node: string, current: string, change: Partial<DrbdVolume> = {}) =>
  told(`both-changed-${node}`, { generation: { current, before: "96c9" }, ...change });

/** As alpha and beta tell it. undefined: an agent that does not look. */
function concluded(...volumes: (DrbdVolume[] | null | undefined)[]) {
  const reports = sampleReports(NOW);
  for (const [i, { host }] of Object.values(reports).entries()) if (host) host.drbd = volumes[i];
  return replicatedDisksPart(definition, collectEvidence(definition, reports, NOW, false));
}

const disk = { name: "Data", drbd: "r0" };
const degraded = { code: "reason.disk-not-protected" };

describe("a replicated disk", () => {
  it("is protected while two nodes have all data", () => {
    const copy = { usable: true, writtenAloneKib: null };
    const copies = [
      { node: "alpha", inUse: true, ...copy },
      { node: "beta", inUse: false, ...copy },
    ];
    expect(concluded(told("protected-alpha"), told("protected-bravo"))).toMatchObject({
      state: [{ ...disk, state: "protected", node: "alpha", behindKib: 0, copies }],
      degraded: null,
    });
  });

  it.each<[string, string, DrbdVolume[][], number | null]>([
    ["the other node is away", "alone", [told("alone-alpha"), []], 61_468],
    [
      "the other node still gets what it missed",
      "copying",
      [told("copying-alpha"), told("copying-bravo")],
      48_288,
    ],
    ["DRBD does not connect again", "apart", [told("both-changed-alpha"), told("both-changed-bravo")], null],
  ])("is not while %s, and the next failure costs something", (_, state, volumes, behindKib) => {
    expect(concluded(...volumes)).toMatchObject({
      state: [{ ...disk, state, node: "alpha", behindKib }],
      degraded,
    });
  });

  it("is disconnected if only the standby has given the connection up, and the advice names the standby", () => {
    const standby = told("both-changed-bravo", { role: "Secondary" });
    const { state: replicatedDisks } = concluded(told("alone-alpha"), standby);
    expect(replicatedDisks).toMatchObject([{ state: "apart", node: "alpha" }]);
    const [trouble] = diskNotProtected({
      cluster: { replicatedDisks, nodes: {}, resources: {} },
      definition: sampleDefinition,
    } as unknown as Situation);
    expect(trouble?.causes[0]?.fallback).toContain("`drbdadm connect r0` on beta.");
  });

  it("is not disconnected while both nodes try to connect, or once the owner sees its peer again", () => {
    const standby = (name: string) => told(name, { role: "Secondary" });
    expect(concluded(told("alone-alpha"), standby("alone-alpha")).state[0]?.state).toBe("alone");
    expect(concluded(told("copying-alpha"), standby("both-changed-bravo")).state[0]?.state).toBe("copying");
  });

  it("is not protected once the standby reports a failed disk, even before the owner does", () => {
    const standby = told("protected-bravo", { disk: "Diskless" });
    expect(concluded(told("protected-alpha"), standby)).toMatchObject({
      state: [{ state: "disk-failed" }],
      degraded,
    });
  });

  it("asks for no new disk while DRBD starts on the standby and has not attached its disk yet", () => {
    const starting = told("both-changed-bravo", { role: "Secondary", disk: "Diskless" });
    const [found] = concluded(told("alone-alpha"), starting).state;
    expect(found?.state).toBe("alone");
    expect(found?.needDisk).toBeUndefined();
  });

  it("is not protected after a comparison found differences, although DRBD calls both copies up to date", () => {
    const marked = told("protected-alpha").map((volume) => ({
      ...volume,
      peers: volume.peers.map((peer) => ({ ...peer, behindKib: 4 })),
    }));
    expect(concluded(marked, told("protected-bravo"))).toMatchObject({
      state: [{ state: "differs" }],
      degraded,
    });
  });

  it("was changed on both where each wrote since they had the same data", () => {
    const changed = (alpha: string, beta: string) =>
      concluded(apart("alpha", alpha), apart("bravo", beta)).state;
    expect(changed("bef8", "a5fc")).toMatchObject([{ state: "both-changed" }]);
    expect(changed("bef8", "bef8")).toMatchObject([{ state: "apart" }]);
  });

  it.each(["alpha", "beta"])("that is primary on both nodes is served by %s if Pacemaker says so", (node) => {
    const reports = sampleReports(NOW);
    for (const [i, { host }] of Object.values(reports).entries())
      if (host) host.drbd = apart("alpha", `${i}ef8`);
    const evidence = collectEvidence(definition, reports, NOW, false);
    evidence.chosen?.pacemaker.resources.push({ name: "Data", role: "promoted", nodes: [node] } as never);
    const stray = {
      name: "Data",
      role: "promoted",
      failed: true,
      nodes: [node === "alpha" ? "beta" : "alpha"],
    };
    expect(replicatedDisksPart(definition, evidence).state).toMatchObject([{ node }]);
    evidence.chosen?.pacemaker.resources.push(stray as never);
    const { state, dataSets } = replicatedDisksPart(definition, evidence);
    expect(state).toMatchObject([{ state: "both-changed", node }]);
    expect(dataSets?.[0]?.copies.filter(({ servedLast }) => servedLast)).toMatchObject([{ place: node }]);
  });

  it("of which only an old copy can be reached is not used, and has no newest copy", () => {
    const old = apart("bravo", "a5fc", { disk: "Outdated" });
    expect(concluded(undefined, old).state).toMatchObject([
      { state: "old-only", node: null, copies: [{ node: "beta", usable: false }] },
    ]);
    const other = apart("bravo", "bef8", { disk: "Outdated" });
    expect(concluded(other, old).state).toMatchObject([{ state: "both-changed", node: null }]);
  });

  it("that was never written has no generation before, and was not changed on both", () => {
    const fresh = (current: string) => told("both-changed-alpha", { generation: { current, before: "0" } });
    expect(concluded(fresh("1"), fresh("2")).state).toMatchObject([{ state: "apart" }]);
  });

  it("has no complete copy before its first one was made", () => {
    expect(concluded(told("inconsistent-alpha")).state).toMatchObject([{ state: "incomplete", node: null }]);
  });

  it("is served from the other node after the disk below it failed", () => {
    const diskless = told("protected-alpha", { disk: "Diskless" });
    expect(concluded(diskless, told("protected-bravo")).state).toMatchObject([{ state: "disk-failed" }]);
  });

  it("is unknown while no node reports it, and the cluster is not degraded because of that", () => {
    expect(concluded(undefined, null)).toMatchObject({
      state: [{ ...disk, state: "unknown", node: null, behindKib: null, copies: [] }],
      degraded: null,
    });
  });

  it("that the cluster does not manage is not the cluster's", () => {
    const other = told("alone-alpha", { resource: "backup" });
    expect(concluded([...told("protected-alpha"), ...other]).state).toMatchObject([{ state: "protected" }]);
  });
});

describe("what needs attention", () => {
  const copy = { writtenAloneKib: 4096 };
  const troubleOf = (state: ReplicatedDisk["state"], change: Partial<ReplicatedDisk> = {}) =>
    diskNotProtected({
      definition: sampleDefinition,
      cluster: {
        applications: {},
        nodes: {},
        resources: {},
        replicatedDisks: [{ ...disk, state, node: "alpha", behindKib: 2000, copies: [], ...change }],
      },
    } as unknown as Situation);

  it("is what the next failure would cost, and the command where DRBD does not connect by itself", () => {
    expect(troubleOf("protected")).toEqual([]);
    expect(troubleOf("unknown")).toEqual([]);
    for (const state of ["copying", "alone", "disk-failed", "incomplete"] as const)
      expect(troubleOf(state)).toMatchObject([
        { level: "at-risk", about: { name: "Data" }, causes: [], remedies: [] },
      ]);
    expect(troubleOf("copying")[0]?.phrase.fallback).toContain("2 MB are left");
    expect(troubleOf("apart")[0]?.causes[0]?.fallback).toContain("`drbdadm connect r0`");
  });

  it("is a secret that differs between the nodes, while they are still connected", () => {
    const withSecrets = (...ids: (string | null | undefined)[]) =>
      troubleOf("protected", {
        copies: ids.map((secretId) => ({ setup: { secretId } })) as ReplicatedDisk["copies"],
      }).length;
    expect([
      withSecrets("a", "a"),
      withSecrets("a", undefined),
      withSecrets("a", "b"),
      withSecrets("a", null),
    ]).toEqual([0, 0, 1, 1]);
  });

  it("is the choice between copies, and whether a failover would use the old one", () => {
    const inUse = { node: "alpha", inUse: true, usable: true, ...copy };
    const choice = { remedies: [{ do: "choose-data", resource: "Data" }] };
    for (const [usable, cause] of [
      [true, "attention.disk-old-served"],
      [false, "attention.disk-no-failover"],
    ] as const)
      expect(
        troubleOf("both-changed", { copies: [inUse, { node: "beta", inUse: false, usable, ...copy }] }),
      ).toMatchObject([{ ...choice, level: "at-risk", causes: [{ code: cause }] }]);
    for (const state of ["both-changed", "old-only"] as const)
      expect(troubleOf(state, { node: null })).toMatchObject([{ ...choice, level: "down" }]);
  });
});
