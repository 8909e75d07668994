import { describe, expect, it } from "vitest";
import { compile } from "@/compiler/compile";
import { confChanges } from "@/compiler/corosync-conf/conf-changes";
import { applyEdit } from "@/compiler/editing/apply-edit";
import { withoutWitness } from "@/compiler/editing/edit-witness";
import { withMaintenance } from "@/compiler/editing/maintenance";
import { consoleServerId } from "@/features/watchdog-fencing/server/choose-witness";
import { checkChange, checkRequest } from "@/features/watchdog-fencing/server/watchdog-guards";
import { armed, refusalOf, unfenced, WITNESS } from "@/features/watchdog-fencing/testing/example-cluster";
import type { ClusterState, ConsoleState, NodeState } from "@/protocol/console-state";
import { operationRequestSchema } from "@/protocol/operation";
import type { SbdState } from "@/protocol/watchdog";
import { NOW, type Reported, stateWhen } from "@/server/attention/testing/changed-reports";
import { ALPHA, sampleHost } from "@/server/clusters/sample-reports";
import { checkFencingState } from "@/server/operations/checks/cluster-findings";

const runs: SbdState = { active: true, enabled: true, disks: [], ours: true, watchdogSeconds: 10 };

function stateWith(sbd: SbdState | null | undefined, witnessVotes = true): ClusterState {
  const change = ({ report: { host }, membership }: Reported) => {
    if (host) host.sbd = host.hostname === "beta" ? sbd : runs;
    const device = { alive: true, casts: witnessVotes, votes: 1 };
    Object.assign(membership, { totalVotes: witnessVotes ? 3 : 2, expectedVotes: 3, neededVotes: 2, device });
  };
  return stateWhen(change, { definition: armed, fenceTests: {} });
}
const well = stateWith(runs);
const ask = (request: object, state: ClusterState | null) =>
  refusalOf(() =>
    checkRequest(operationRequestSchema.parse({ id: ALPHA, clusterId: ALPHA, ...request }), armed, state),
  );

describe("a cluster with watchdog fencing", () => {
  it("survives a failure while SBD holds every watchdog", () => {
    expect(well).toMatchObject({ state: "up", survives: 1, attention: [], diskWitness: null });
    expect(checkFencingState(well).state).toBe("succeeded");
  });

  it.each([
    ["is not installed", null],
    ["has stopped", { ...runs, active: false }],
    ["holds no watchdog", { ...runs, watchdogSeconds: null }],
    ["runs with a longer timeout", { ...runs, watchdogSeconds: 12 }],
  ])("is at risk if SBD %s on a node (L2)", (_, sbd) => {
    const state = stateWith(sbd);
    expect(state).toMatchObject({
      state: "degraded",
      survives: 0,
      fencing: { watchdog: { without: ["beta"] } },
    });
    expect(state.attention.map(({ kind }) => kind)).toContain("watchdog-unsafe");
    expect(checkFencingState(state).state).toBe("failed");
  });

  it("does not count a watchdog as armed without a report (L3)", () => {
    expect(checkFencingState(stateWith(undefined)).state).toBe("warning");
  });

  it.each([{ type: "node.stop-service" }, { type: "node.fence", action: "reboot", confirmName: "beta" }])(
    "allows $type only while the other node keeps quorum",
    (request) => {
      expect(
        [well, stateWith(runs, false), null].map((state) => ask({ ...request, node: "beta" }, state)),
      ).toEqual([null, "watchdog.needs-vote", "watchdog.needs-vote"]);
    },
  );

  it("evicts a node without the witness's vote only if it is down and the witness has left corosync.conf", () => {
    const [ours, theirs] = [armed, withoutWitness(armed)].map((each) => compile(each, "masked").corosyncConf);
    const drift = {
      changes: confChanges("corosync.conf", ours ?? "", theirs ?? ""),
    } as ClusterState["drift"];
    const silent = stateWith(runs, false);
    const nodes = { ...silent.nodes, beta: { ...silent.nodes.beta, state: "down" } as NodeState };
    const states = [
      { ...silent, nodes, drift },
      { ...silent, nodes },
      { ...silent, drift },
    ];
    expect(
      states.map((state) => ask({ type: "node.evict", node: "beta", confirmName: "beta" }, state)),
    ).toEqual([null, "watchdog.witness-silent", "watchdog.witness-silent"]);
  });

  it("does not pretend to switch a node off", () => {
    expect(ask({ type: "node.fence", action: "off", node: "beta", confirmName: "beta" }, well)).toBe(
      "watchdog.only-resets",
    );
  });
});

describe("maintenance with watchdog fencing", () => {
  const held = { ...well, maintenance: true, maintenanceSince: NOW };
  const end = { type: "cluster.maintenance", on: false };
  const left = (since: number): ClusterState => ({
    ...held,
    nodes: {
      ...held.nodes,
      beta: { ...held.nodes.beta, state: "down", agent: "silent", since } as NodeState,
    },
  });

  it("lets nobody fence or evict a node that has left with its services", () => {
    const about = { node: "beta", confirmName: "beta" };
    expect(ask({ ...about, type: "node.fence", action: "reboot" }, left(NOW + 1))).toBe(
      "watchdog.only-resets",
    );
    expect(ask({ ...about, type: "node.evict" }, left(NOW + 1))).toBe("watchdog.node-astray");
  });

  it("lets no node stop", () => {
    expect(ask({ type: "node.stop-service", node: "beta" }, held)).toBe("watchdog.in-maintenance");
  });

  it("does not end by any way while a node has left during it (L1)", () => {
    expect([held, left(NOW - 1), left(NOW + 1)].map((state) => ask(end, state))).toEqual([
      null,
      null,
      "watchdog.node-astray",
    ]);
    const reports = { state: () => left(NOW + 1), hostOf: () => null };
    expect(refusalOf(() => checkChange(withMaintenance(armed, null, true), armed, reports))).toBe(
      "watchdog.node-astray",
    );
  });
});

it("a typed timeout is accepted only if it fits an SBD of other tools (L1)", () => {
  const typed = (value: string, sbd: SbdState | null) => {
    const after = applyEdit(unfenced, {
      type: "set-cluster-options",
      options: { "stonith-watchdog-timeout": value },
    });
    return refusalOf(() =>
      checkChange(unfenced, after, { state: () => well, hostOf: () => ({ ...sampleHost(1), sbd }) }),
    );
  };
  const foreign = { ...runs, ours: false };
  expect([typed("20", foreign), typed("0", null)]).toEqual([null, null]);
  for (const refusal of [typed("20", null), typed("19", foreign), typed("-1", foreign)])
    expect(refusal).toBe("watchdog.typed-timeout");
});

it("the console's machine is the witness only if it has joined and is no node", () => {
  const servers = Object.fromEntries(
    [ALPHA, WITNESS].map((id) => [id, { id, connection: "connected", report: { bootId: `boot ${id}` } }]),
  ) as ConsoleState["servers"];
  expect(consoleServerId({ servers }, well, `boot ${WITNESS}`)).toBe(WITNESS);
  expect(refusalOf(() => consoleServerId({ servers }, well, `boot ${ALPHA}`))).toBe(
    "watchdog.console-is-node",
  );
  expect(refusalOf(() => consoleServerId({ servers }, well, "other"))).toBe("watchdog.console-not-joined");
});
