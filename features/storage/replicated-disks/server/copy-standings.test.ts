import { describe, expect, it } from "vitest";
import { defaultSettings } from "@/features/storage/replicated-disks/compiler/edit-drbd-file";
import type { DrbdVolume } from "@/features/storage/replicated-disks/protocol";
import { diskNotProtected } from "@/features/storage/replicated-disks/server/disk-not-protected";
import { replicatedDisksPart } from "@/features/storage/replicated-disks/server/replicated-disk-state";
import { withDisk } from "@/features/storage/replicated-disks/testing/example-disk";
import type { ClusterState } from "@/protocol/console-state";
import type { Situation } from "@/server/attention/situation";
import { collectEvidence } from "@/server/clusters/evidence";
import { sampleReports, sampleResource } from "@/server/clusters/sample-reports";

const NOW = 1_000_000;
const definition = withDisk();
const setup = { device: "/dev/sdb", deviceBytes: 1e9, settings: defaultSettings };

const alone = (disk: string, role = "Secondary", current = "a", before = "0"): DrbdVolume => ({
  resource: "Data",
  volume: 0,
  role,
  disk,
  peers: [{ connection: "Connecting", replication: "Off", disk: "DUnknown", behindKib: null }],
  generation: { current, before },
  setup,
});
const connected = (role: string): DrbdVolume => ({
  ...alone("UpToDate", role),
  peers: [{ connection: "Connected", replication: "Established", disk: "UpToDate", behindKib: 0 }],
  generation: null,
});
const writing = alone("UpToDate", "Primary", "b", "a");

/** `silent`: Pacemaker still has it promoted. `unclean`: lost, and not fenced yet. `unread`: silent, and the other node's view is overdue.
 * `stopped`: DRBD does not run. `new`: a machine without DRBD's file. `missing`: the device is gone. */
type Node = DrbdVolume | "off" | "silent" | "unclean" | "unread" | "stopped" | "new" | "missing";
type Moment = [alpha: Node, beta: Node, allowedOn?: string];

/** The conclusion after these moments. */
function conclusionOf(...moments: Moment[]) {
  let previous: ClusterState | null = null;
  for (const [alpha, beta, allowedOn = null] of moments) {
    const reports = sampleReports(NOW);
    for (const [index, report] of Object.values(reports).entries()) {
      const node = index === 0 ? alpha : beta;
      const own = { ...setup, ...(node === "missing" && { deviceBytes: null }) };
      report.connected = node !== "off" && node !== "silent" && node !== "unclean" && node !== "unread";
      if (alpha === "unread") Object.assign(report.view ?? {}, { overdue: true });
      if (alpha === "unclean") Object.assign(report.view?.pacemaker?.nodes[0] ?? {}, { unclean: true });
      if (alpha === "silent" || alpha === "unclean")
        report.view?.pacemaker?.resources.push({ ...sampleResource("Data-Copy", "alpha"), role: "promoted" });
      const hasFile = typeof node === "string" ? node !== "new" : node.setup;
      Object.assign(report.host ?? {}, {
        drbd: typeof node === "string" ? [] : [node],
        drbdCopies: [{ resource: "Data", allowedOn, ...(node !== "off" && hasFile && { setup: own }) }],
      });
    }
    const evidence = collectEvidence(definition, reports, NOW, false);
    const { state, dataSets } = replicatedDisksPart(definition, evidence, { now: NOW, previous });
    previous = {
      replicatedDisks: state,
      applications: { Data: { name: "Data", dataSets } },
      resources: {},
      nodes: { alpha: { name: "alpha", state: alpha === "unclean" ? "fencing" : "down", agent: "silent" } },
      fencing: { devices: { switch: { state: "online", plugs: {} } } },
    } as unknown as ClusterState;
  }
  const [dataSet] = previous?.applications.Data?.dataSets ?? [];
  return {
    ...previous?.replicatedDisks[0],
    standings: dataSet?.copies.map(({ standing }) => standing).join(" "),
    behindSince: dataSet?.copies[1]?.behindSince,
    mayTakeOver: dataSet?.copies[1]?.mayTakeOver,
    isStalled: dataSet?.copies[1]?.isStalled ?? false,
    needsChoice: dataSet?.needsChoice,
    troubles: diskNotProtected({ cluster: previous, definition } as unknown as Situation),
  };
}

const well: Moment = [connected("Primary"), connected("Secondary")];
const cut: Moment = [writing, alone("UpToDate"), "alpha"];

describe("the newest copy is not decided by a node's opinion of itself (L2)", () => {
  it.each<Node>(["off", "stopped"])(
    "a barred copy is old while the other node is %s, whose disk is not replaced",
    (alpha) => {
      const told = conclusionOf([alpha, alone("UpToDate"), "alpha"]);
      expect(told).toMatchObject({
        state: "old-only",
        node: null,
        standings: "newest behind",
        needsChoice: true,
      });
      expect(told.needDisk).toBeUndefined();
    },
  );

  it("after a power cut of both, the node that is away only may have newer data", () => {
    expect(conclusionOf(well, ["off", "off"], ["off", alone("Consistent")]).troubles).toMatchObject([
      { phrase: { fallback: "Data is down. It waits for alpha, which may have newer data." } },
    ]);
  });

  it("a node that returns alone makes the group wait for the other one, in one red row", () => {
    const told = conclusionOf(well, cut, ["off", "off"], ["off", alone("Consistent")]);
    expect(told).toMatchObject({ state: "old-only", standings: "newest behind", behindSince: NOW - 20_000 });
    expect(told.troubles).toMatchObject([
      {
        level: "down",
        phrase: { fallback: "Data is down. It waits for alpha, which has the newest data." },
        remedies: [{ do: "power-on", node: "alpha" }, { do: "choose-data" }],
      },
    ]);
  });

  it("without a constraint or a memory, the newest copy is unknown (L3)", () => {
    expect(conclusionOf(["off", alone("Consistent")])).toMatchObject({
      standings: "unknown unknown",
      needsChoice: true,
      troubles: [{ phrase: { code: "attention.disk-waits-perhaps" } }],
    });
    expect(conclusionOf(well, [alone("Consistent"), "off"]).standings).toBe("unknown unknown");
  });

  it("a report from before the connection was lost does not make a copy current again", () => {
    const late: Moment = ["off", connected("Secondary")];
    expect(conclusionOf(well, cut, late).standings).toBe("newest behind");
  });

  it.each<Node>(["silent", "unclean", "unread"])(
    "a disconnected copy is not used or vouched for beside an owner that is %s (L3)",
    (owner) => {
      expect(conclusionOf(well, [owner, alone("UpToDate")])).toMatchObject({
        standings: "newest unknown",
        node: "alpha",
        copies: [{ node: "beta", usable: false }],
        troubles: [{ phrase: { code: "attention.disk-lost-user" } }],
      });
    },
  );

  it("a copy that still reports its connection is not the newest beside an unfenced owner (L3)", () => {
    expect(conclusionOf(well, ["unclean", connected("Secondary")]).standings).toBe("newest current");
  });

  it("a copy is old beside a silent owner that replicates asynchronously, and takes over unless it is barred", () => {
    const details = { asynchronous: { inFlight: null, buffers: null } } as DrbdVolume["details"];
    const settings = { ...setup.settings, mode: "asynchronous" } as const;
    for (const told of [{ details }, { setup: { ...setup, settings } }]) {
      const standby = { ...alone("UpToDate"), ...told };
      expect(conclusionOf(well, ["silent", standby])).toMatchObject({
        standings: "newest behind",
        mayTakeOver: true,
      });
      expect(conclusionOf(well, ["silent", standby, "alpha"]).mayTakeOver).toBeUndefined();
    }
  });

  it("a copy is old beside a silent owner that has barred it, or that may have no handler", () => {
    expect(conclusionOf(well, ["silent", alone("UpToDate"), "alpha"]).standings).toBe("newest behind");
    const adopted = { ...alone("UpToDate"), setup: undefined };
    expect(conclusionOf(["silent", adopted]).standings).toBe("newest behind");
  });

  it("a missing constraint proves nothing of a disk that may have no handler (L3)", () => {
    const adopted = { ...alone("UpToDate"), setup: undefined };
    expect(conclusionOf(["off", adopted]).standings).toBe("unknown unknown");
  });

  it("the generations tell which copy went on", () => {
    expect(conclusionOf([alone("UpToDate"), alone("UpToDate", "Secondary", "b", "a")]).standings).toBe(
      "behind newest",
    );
  });

  it("after a split brain each copy has writes of its own", () => {
    expect(conclusionOf([writing, alone("Outdated", "Secondary", "c", "a")])).toMatchObject({
      standings: "unknown unknown",
      needsChoice: true,
    });
  });
});

it.each<[string, Moment[], string]>([
  ["both are connected", [well], "newest current"],
  ["the owner has just crashed", [well, ["off", alone("UpToDate")]], "newest current"],
  [
    "the owner has crashed and is not declared lost yet",
    [well, ["silent", alone("UpToDate")]],
    "newest unknown",
  ],
  [
    "it is declared lost then",
    [well, ["silent", alone("UpToDate")], ["off", alone("UpToDate")]],
    "newest current",
  ],
  ["the standby has taken over", [well, ["off", writing, "beta"]], "behind newest"],
  ["it has taken over before its view arrives", [well, ["unread", writing]], "behind newest"],
  [
    "a view is overdue after the fencing",
    [well, ["off", alone("UpToDate")], ["unread", alone("UpToDate")]],
    "newest current",
  ],
  ["the old copy was chosen", [well, cut, ["off", alone("UpToDate"), "beta"]], "behind newest"],
  ["only the standby's agent is silent", [[connected("Primary"), "off"]], "newest current"],
  ["the disk is offline", [well, ["stopped", "stopped"]], "newest current"],
])("no choice is needed when %s", (_, moments, standings) => {
  expect(conclusionOf(...moments)).toMatchObject({ standings, needsChoice: false });
});

it.each<Node>(["new", "missing"])("a node whose disk is %s is offered one from the warning (L5)", (beta) => {
  expect(conclusionOf([writing, beta, "alpha"])).toMatchObject({
    standings: "newest absent",
    needDisk: ["beta"],
    troubles: [{ remedies: [{ do: "replace-disk" }] }],
  });
});

it("the warning follows from the loss of the owner while it is fenced, but not from its silent agent", () => {
  expect(conclusionOf(well, ["unclean", alone("UpToDate")]).troubles).toMatchObject([{ lacks: ["alpha"] }]);
  expect(conclusionOf(well, ["silent", alone("UpToDate")]).troubles).toMatchObject([{ lacks: ["beta"] }]);
});

describe("the standby of an asynchronous disk whose owner was fenced", () => {
  const settings = { ...setup.settings, mode: "asynchronous" } as const;
  const standby = { ...alone("UpToDate"), setup: { ...setup, settings } };
  const details = { asynchronous: { inFlight: null, buffers: null } } as DrbdVolume["details"];
  const owner = { ...writing, setup: standby.setup };
  const fenced: Moment = ["off", standby];
  const unnoticed: Moment = ["off", { ...connected("Secondary"), setup: standby.setup }];

  it.each<[string, Moment[]]>([
    ["at once", [fenced]],
    ["in a later report", [fenced, fenced]],
    ["after the wait for fencing", [["unclean", standby], fenced]],
    ["after a late report", [unnoticed, fenced]],
    ["if other tools made the disk", [["off", { ...standby, setup: undefined, details }]]],
  ])("is behind, and takes over without a choice: %s", (_when, moments) => {
    expect(conclusionOf(well, ...moments)).toMatchObject({
      standings: "newest behind",
      mayTakeOver: true,
      needsChoice: false,
      troubles: [{ phrase: { fallback: "beta can take over Data, but may lack the last writes of alpha." } }],
    });
  });

  it.each<[string, Moment[]]>([
    ["whose owner wrote without it", [[owner, standby], fenced, fenced]],
    ["whose owner was lost while it was away", [[owner, "off"], ["off", "off"], fenced]],
  ])("lacks more than the last writes, and still takes over unasked: a standby %s", (_which, moments) => {
    expect(conclusionOf(well, ...moments)).toMatchObject({
      standings: "newest behind",
      needsChoice: false,
      troubles: [{ phrase: { code: "attention.disk-old-takeover" } }],
    });
  });

  it("is not current before it has noticed the loss (L3)", () => {
    expect(conclusionOf(well, unnoticed).standings).toBe("newest unknown");
  });

  it("is the newest once it is promoted, or once the owner's disk is gone", () => {
    const promoted: Moment = ["off", { ...standby, role: "Primary" }];
    expect(conclusionOf(well, fenced, promoted).standings).toBe("behind newest");
    expect(conclusionOf(well, fenced, ["missing", standby]).standings).toBe("absent newest");
  });

  it("needs a choice if the owner has barred it", () => {
    expect(conclusionOf(well, ["off", standby, "alpha"]).needsChoice).toBe(true);
  });

  it("is current if the owner had stopped using the disk", () => {
    const demoted: Moment = [connected("Secondary"), connected("Secondary")];
    expect(conclusionOf(well, demoted, fenced).standings).toBe("newest current");
  });
});

describe("a half-filled copy", () => {
  const peer = { connection: "Connected", behindKib: 1024 };
  const source = {
    ...connected("Primary"),
    peers: [{ ...peer, replication: "SyncSource", disk: "Inconsistent" }],
  };
  const target = {
    ...alone("Inconsistent"),
    peers: [{ ...peer, replication: "SyncTarget", disk: "UpToDate" }],
  };
  const paused = { ...target, peers: [{ ...peer, replication: "PausedSyncT", disk: "UpToDate" }] };

  it.each<[string, Moment, boolean]>([
    ["is being copied during a resync", [source, target], false],
    ["is being copied while only the source's agent is silent", ["silent", target], false],
    ["is stalled once the connection is lost", [writing, alone("Inconsistent")], true],
    ["is stalled although its own report is from before the loss", [writing, target], true],
    [
      "is stalled although the source's report is from before the loss",
      [source, alone("Inconsistent")],
      true,
    ],
    ["is stalled while the resync is paused", [source, paused], true],
    ["is stalled while the source is off", ["off", alone("Inconsistent")], true],
    ["is stalled while DRBD runs nowhere", ["stopped", "stopped"], true],
  ])("%s", (_what, moment, isStalled) => {
    expect(conclusionOf([source, target], moment)).toMatchObject({ standings: "newest copying", isStalled });
  });
});
