import { randomUUID } from "node:crypto";
import { describe, expect, it } from "vitest";
import { withMember, withOnline } from "@/compiler/editing/edit-groups";
import { withFolder } from "@/features/storage/synced-folders/compiler/folders";
import { firstPlacement, withUnfetched } from "@/features/storage/synced-folders/model/placement-changes";
import {
  type FolderCopy,
  folderSettingsSchema,
  type Placement,
} from "@/features/storage/synced-folders/protocol";
import type { Mounts } from "@/features/storage/synced-folders/protocol-safety";
import { syncedFoldersPart } from "@/features/storage/synced-folders/server/folder-state";
import type { ClusterView } from "@/protocol/cluster-view";
import { resourceDefinitionSchema } from "@/protocol/definition";
import { phrase } from "@/protocol/phrase";
import { attentionWhen } from "@/server/attention/testing/changed-reports";
import { collectEvidence } from "@/server/clusters/evidence";
import { sampleDefinition, sampleReports, sampleResource } from "@/server/clusters/sample-reports";

const id = randomUUID();
const settings = folderSettingsSchema.parse({ directory: "/srv/web" });
const withCron = withMember(
  sampleDefinition,
  "Web",
  resourceDefinitionSchema.parse({ name: "Cron", type: "systemd:cron" }),
);
const definition = withFolder(withCron, { id, settings, resource: "Web-Sync", group: "Web" });
const both: Placement = { active: "beta", current: ["alpha"], behind: [] };
const alone: Placement = {
  active: "beta",
  current: [],
  behind: [{ node: "alpha", since: 500, source: "beta" }],
};

const accepted: Mounts = { changes: [], digest: "00000000", isUnproven: true };
const unmounted: Mounts = {
  ...accepted,
  changes: [{ path: "/srv/web/a", expected: "tmpfs /", found: null }],
  isUnproven: false,
};

type Pacemaker = NonNullable<ClusterView["pacemaker"]>;

interface Scene {
  placement?: Placement;
  /** What beta reports of alpha. Missing: beta is off. */
  round?: Partial<FolderCopy>;
  /** Of alpha. */
  mounts?: Mounts;
  isQuorate?: boolean;
  syncs?: boolean;
  hasFiles?: boolean;
  isReported?: boolean;
  isPending?: boolean;
  /** What is taken offline. */
  offline?: string[];
}

function conclude(
  {
    placement,
    round,
    mounts,
    isQuorate = true,
    syncs = true,
    hasFiles = true,
    isReported = true,
    isPending = false,
    offline = [],
  }: Scene,
  ...changes: ((view: Pacemaker) => unknown)[]
) {
  const reports = sampleReports(1000);
  for (const report of Object.values(reports)) {
    const { host, view } = report;
    if (!host || !view?.pacemaker) continue;
    const isBeta = host.hostname === "beta";
    const copies = isBeta && syncs ? [{ node: "alpha", behindSeconds: 2, problem: null, ...round }] : [];
    host.syncedFolders = [
      {
        id,
        copies,
        conflicts: { count: 0, folder: "", newest: [] },
        placement,
        hasFiles,
        ...(!isBeta && { mounts }),
      },
    ];
    if (!isReported) host.syncedFolders = undefined;
    report.connected = !isBeta || round !== undefined;
    view.pacemaker.quorate = isQuorate;
    view.pacemaker.resources = [
      sampleResource("Address", round ? "beta" : null),
      sampleResource("Web-Sync", round && syncs ? "beta" : null),
    ];
    for (const node of view.pacemaker.nodes)
      if (node.name === "beta" && !round) Object.assign(node, { online: isPending, pending: isPending });
    for (const change of changes) change(view.pacemaker);
  }
  const wanted = offline.reduce((before, name) => withOnline(before, name, false), definition);
  const { state, dataSets, dataGaps } = syncedFoldersPart(
    wanted,
    collectEvidence(wanted, reports, 1000, false),
  );
  const [{ copies = [], needsChoice = undefined, isServed = undefined } = {}] = dataSets ?? [];
  return {
    standings: copies.map(({ standing }) => standing),
    gaps: dataGaps?.map(({ node }) => node),
    needsChoice,
    isServed,
    copies,
    unfetched: state[0]?.unfetched,
  };
}

const nothingRuns = (view: Pacemaker) => Object.assign(view, { resources: [] });
const allOffline = ["Web-Sync", "Web"];

describe("the copies of a folder on alpha and beta", () => {
  it.each<[string, Scene]>([
    ["both are equal", { placement: both, round: {} }],
    ["beta is off", { placement: both }],
    ["the group is offline", { placement: both, offline: ["Web"] }],
    ["its first member is offline", { placement: both, offline: ["Address"] }],
    ["an older agent keeps them equal", { round: {} }],
  ])("alpha can take over if %s", (_, scene) =>
    expect(conclude(scene)).toMatchObject({ standings: ["current", "newest"], gaps: [], needsChoice: false }),
  );

  const alphaIs = (standing: string) => ({ standings: [standing, "newest"], gaps: ["alpha"] });
  const beforeChoice: Placement = { active: "alpha", current: [], behind: [] };

  it.each<[string, string, Scene]>([
    ["absent", "it lacks a disk (L8)", { placement: both, round: {}, mounts: unmounted }],
    [
      "behind",
      "its lease has ended before the placement says so",
      { placement: both, round: { isExpired: true } },
    ],
    ["behind", "it missed rounds", { placement: alone, round: {} }],
    [
      "behind",
      "it was barred while the synchronisation was offline",
      { placement: alone, offline: allOffline },
    ],
    ["behind", "an older agent cannot reach it", { round: { behindSeconds: 900 } }],
    ["copying", "it is new", { placement: { ...alone, behind: [] }, round: {} }],
    ["unknown", "only the synchronisation is stopped (L3)", { placement: both, round: {}, syncs: false }],
    [
      "unknown",
      "the reported placement still bars the chosen beta (L3)",
      { placement: beforeChoice, round: {} },
    ],
  ])("alpha's copy is %s, and needs no choice, if %s", (standing, _, scene) =>
    expect(conclude(scene)).toMatchObject({ ...alphaIs(standing), needsChoice: false }),
  );

  it.each<[string, string, Scene]>([
    ["behind", "beta is off and alpha has a new disk", { placement: both, mounts: accepted }],
    ["behind", "beta is off and alpha is stale", { placement: alone }],
    ["behind", "beta runs only Corosync", { placement: alone, isPending: true }],
    ["absent", "beta is off and alpha is empty", { placement: alone, hasFiles: false }],
  ])("alpha's copy is %s, and a person must choose, if %s", (standing, _, scene) =>
    expect(conclude(scene)).toMatchObject({ ...alphaIs(standing), needsChoice: true }),
  );

  const unknown = { standings: ["unknown", "unknown"], needsChoice: false };

  it.each([
    ["the group went offline after its synchronisation", allOffline],
    ["the group went offline after a member that the synchronisation follows", ["Cron", "Web"]],
    ["beta failed while the synchronisation was offline", ["Web-Sync"]],
  ])("both are unknown and barred if %s (L3)", (_, offline) =>
    expect(conclude({ placement: both, offline })).toMatchObject({ ...unknown, gaps: ["alpha", "beta"] }),
  );

  it("both are unknown while alpha is alone with an old CIB (L3)", () =>
    expect(conclude({ placement: both, isQuorate: false })).toMatchObject({ ...unknown, gaps: [] }));

  it.each<[string, (view: Pacemaker) => unknown]>([
    ["is in standby", ({ nodes }) => Object.assign(nodes[1] ?? {}, { standby: true })],
    [
      "cannot start the group",
      ({ failCounts }) => failCounts.push({ resource: "Address", node: "beta", count: 1e6, at: 0 }),
    ],
  ])("a choice is offered if the only current node is up, but %s", (_, hinder) => {
    const up = ({ nodes }: Pacemaker) => Object.assign(nodes[1] ?? {}, { online: true });
    expect(conclude({ placement: alone }, up).needsChoice).toBe(false);
    expect(conclude({ placement: alone }, up, hinder).needsChoice).toBe(true);
  });

  it("a stale copy says since when it lacks writes, and the newest that its node is off", () =>
    expect(conclude({ placement: alone }).copies).toMatchObject([
      { behindSince: 500 },
      { isPresent: false },
    ]));
});

it("needs the other node after a move until a round has fetched its last files (L4)", () => {
  const neededAfter = (behindSeconds: number | null) =>
    conclude({ placement: both, round: { behindSeconds } }).copies.map(({ isNeeded }) => isNeeded);
  expect(neededAfter(null)).toEqual([true, undefined]);
  expect(neededAfter(2)).toEqual([undefined, undefined]);
});

it("still needs it when that round has failed (L3)", () => {
  const round = { behindSeconds: null, problem: phrase("reason.folder-stopped") };
  for (const placement of [both, alone])
    expect(conclude({ placement: { ...placement, unfetched: ["alpha"] }, round }).copies[0]?.isNeeded).toBe(
      true,
    );
});

it("still needs it when the group goes offline before a round has fetched its files (L1)", () => {
  const scene = { placement: { ...both, unfetched: ["alpha"] }, round: {}, syncs: false };
  const { copies } = conclude(scene, nothingRuns);
  expect(copies.map(({ isNeeded }) => isNeeded)).toEqual([true, true]);
});

it("needs the other node during the first merge, because it may have all the files (L1)", () => {
  const placement = withUnfetched(firstPlacement("beta", ["alpha"], false), ["alpha"]);
  const { copies } = conclude({ placement, round: { behindSeconds: null } });
  expect(copies[0]).toMatchObject({ standing: "copying", isNeeded: true });
});

it("does not need a node whose files were fetched, although a database in the folder is left out", () => {
  const round = { behindSeconds: null, problem: phrase("reason.folder-database", { path: "shop.db" }) };
  expect(conclude({ placement: both, round }).copies[0]?.isNeeded).toBeUndefined();
});

it("needs the last active node while the group is offline", () => {
  const { copies } = conclude({ placement: both, round: {}, syncs: false }, nothingRuns);
  expect(copies.map(({ isNeeded }) => isNeeded)).toEqual([undefined, true]);
});

it("offers to resume a paused node that has the only files, and does not suggest giving them up", () => {
  const waits = attentionWhen(
    ({ pacemaker, report: { host } }) => {
      const conflicts = { count: 0, folder: "", newest: [] };
      const hasFiles = host?.hostname === "beta";
      if (host) host.syncedFolders = [{ id, copies: [], conflicts, placement: alone, hasFiles }];
      pacemaker.resources = [sampleResource("Address", null), sampleResource("Web-Sync", null)];
      Object.assign(pacemaker.nodes[1] ?? {}, { standby: true });
    },
    { definition },
  ).find(({ kind }) => kind === "folder-waits");
  expect(waits?.remedies[0]).toEqual({ do: "resume", node: "beta" });
  expect(waits?.causes).toEqual([]);
});

it("needs the other node while the group has started and its synchronisation has not (L1)", () => {
  const placement: Placement = { active: "alpha", current: ["beta"], behind: [] };
  const { copies } = conclude({ placement, round: {}, syncs: false });
  expect(copies.map(({ isNeeded }) => isNeeded)).toEqual([true, undefined]);
});

it("needs every node on which the group may have run without its synchronisation (L1)", () => {
  const scene = { placement: both, round: {}, syncs: false, offline: allOffline };
  expect(conclude(scene, nothingRuns).copies.map(({ isNeeded }) => isNeeded)).toEqual([true, true]);
});

it("names a node with unfetched files also while it is off (L4)", () => {
  const placement = { active: "alpha", current: ["beta"], behind: [], unfetched: ["beta"] };
  expect(conclude({ placement }).unfetched).toEqual(["beta"]);
});

it.each([["Web"], ["Web", "Web-Sync"]])(
  "tells a folder that is not reported from one that never ran (L3)",
  (...offline) => {
    const evidenceIf = (isReported: boolean) =>
      conclude({ round: {}, syncs: false, isReported, offline }, nothingRuns).copies[0]?.evidence?.code;
    expect([evidenceIf(false), evidenceIf(true)]).toEqual(["reason.folder-not-reported", undefined]);
  },
);

it("is served while its group runs, whether or not the newest copy's agent answers (L3)", () => {
  const runs = (view: Pacemaker) => Object.assign(view, { resources: [sampleResource("Address", "beta")] });
  expect(conclude({ placement: alone }, runs).isServed).toBe(true);
  expect(conclude({ placement: alone }, nothingRuns).isServed).toBe(false);
});
