import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { SILENT_AFTER_MS } from "@/protocol/agent-messages";
import { phrase } from "@/protocol/phrase";
import type { NodeReport } from "@/server/clusters/evidence";
import { ALPHA, BETA } from "@/server/clusters/sample-reports";
import {
  heard,
  merge,
  NOW,
  silence,
  viewOf,
  well,
  withoutBeta,
} from "@/server/clusters/testing/merged-reports";

describe("the view that is believed", () => {
  it("believes a node of another name only while an operation of ours may be renaming it", () => {
    const reports = well();
    for (const report of Object.values(reports)) if (report.view) report.view.clusterName = "Next";
    expect(merge(reports).nodes.alpha?.state).toBe("down");
    expect(merge(reports, { changing: true }).nodes.alpha?.state).toBe("up");
  });

  it("believes who reads in time before the DC whose reading is overdue: its Pacemaker may hang", () => {
    const reports = well();
    const [dc, other] = [viewOf(reports, ALPHA), viewOf(reports, BETA)];
    for (const { pacemaker } of [dc, other]) expect(pacemaker.dc).toBe("alpha");
    for (const each of other.pacemaker.resources) if (each.group === "Web") each.nodes = ["alpha"];
    expect(merge(reports)).toMatchObject({ seenBy: "alpha", groups: { Web: { owner: "beta" } } });
    dc.view.overdue = true;
    expect(merge(reports)).toMatchObject({ seenBy: "beta", groups: { Web: { owner: "alpha" } } });
  });

  it("is that of the node with the newest CIB, even before the DC's", () => {
    const reports = well();
    const [dc, other] = [viewOf(reports, ALPHA).pacemaker, viewOf(reports, BETA).pacemaker];
    for (const each of other.resources) if (each.group === "Web") each.nodes = ["alpha"];
    const seen = () => merge(reports).seenBy;
    const versions = ["0.9.0", "0.10.0", "0.10.7", "0.10.12", "1.0.0"];
    for (const [older, of] of versions.entries())
      for (const [newer, version] of versions.entries()) {
        Object.assign(dc, { epoch: of });
        Object.assign(other, { epoch: version });
        expect(seen()).toBe(newer > older ? "beta" : "alpha");
      }
    expect(merge(reports).groups.Web?.owner).toBe("beta");
    Object.assign(dc, { epoch: null });
    expect(merge(reports)).toMatchObject({ seenBy: "beta", groups: { Web: { owner: "alpha" } } });
  });

  it("believes nothing that a node said before the others switched it off, whatever CIB it has", () => {
    const reports = well();
    const [one, other] = [viewOf(reports, ALPHA), viewOf(reports, BETA)];
    // They lost each other: beta takes alpha for lost, and alpha has beta fenced.
    withoutBeta(reports, { unclean: false });
    Object.assign(other.pacemaker.nodes.find(({ name }) => name === "alpha") ?? {}, { unclean: true });
    Object.assign(other.pacemaker, { epoch: "9.0.0", dc: "beta" });
    expect(merge(reports)).toMatchObject({ seenBy: "beta", nodes: { alpha: { state: "fencing" } } });
    const fencing = { target: "beta", action: "reboot", status: "success" } as const;
    const by = { delegate: "alpha", client: null, reason: null };
    one.pacemaker.fencing = [{ ...fencing, ...by, at: NOW - 100 }];
    const nodes = { alpha: { state: "up" }, beta: { state: "down" } };
    expect(merge(reports)).toMatchObject({ seenBy: "alpha", nodes });
    // It speaks again, as it has restarted or was never off; or the clock was set back since.
    for (const at of [NOW - 5000, NOW + 3600_000]) {
      one.pacemaker.fencing = [{ ...fencing, ...by, at }];
      expect(merge(reports).seenBy).toBe("beta");
    }
  });

  it("still believes a node that was just unfenced: that switches nothing off", () => {
    const reports = well();
    const unfenced = { target: "beta", action: "on", status: "success", at: NOW - 100 } as const;
    const by = { delegate: "alpha", client: null, reason: null };
    viewOf(reports, ALPHA).pacemaker.fencing = [{ ...unfenced, ...by }];
    expect(merge(reports).nodes.beta).toMatchObject({ state: "up", agent: "connected" });
  });

  it("believes a node that has not joined yet after the others, whatever CIB it starts with", () => {
    const reports = well();
    Object.assign(viewOf(reports, BETA).pacemaker, { dc: null, epoch: "9.0.0" });
    expect(merge(reports).seenBy).toBe("alpha");
  });

  it.each<[string, (reports: Record<string, NodeReport>) => unknown]>([
    ["is silent", (reports) => silence(reports, BETA)],
    ["is overdue too", (reports) => Object.assign(viewOf(reports, BETA).view, { overdue: true })],
    ["has no quorum", (reports) => Object.assign(viewOf(reports, BETA).pacemaker, { quorate: false })],
  ])("is unknown while the best one is overdue and the other node %s", (_, spoil) => {
    const reports = well();
    spoil(reports);
    viewOf(reports, ALPHA).view.overdue = true;
    const state = merge(reports);
    const unknown = { state: "unknown", reason: phrase("reason.reading-overdue", { node: "alpha" }) };
    expect(state).toMatchObject({ ...unknown, seenBy: null });
    expect(state.nodes.alpha).toMatchObject(unknown);
    expect(state.groups.Web).toMatchObject({ state: "unknown", owner: null });
  });

  it("believes nothing of an agent that is not understood, and says why", () => {
    const reports = well();
    const refusal = phrase("reason.agent-too-old", { node: "beta", protocol: 3, understood: "5–6" });
    Object.assign(reports[BETA] ?? {}, { connected: false, refusal });
    const state = merge(reports);
    expect(state.nodes.beta).toMatchObject({ state: "unknown", reason: refusal, agent: "not-understood" });
    expect(state.interfaces["beta/Public"]).toMatchObject({ state: "unknown", reason: refusal });
    // Its peer saw it leave: that is known.
    withoutBeta(reports, { unclean: false });
    expect(merge(reports).nodes.beta).toMatchObject({ state: "down", agent: "not-understood" });
  });

  it("says unknown of a silent node that its peer still sees online", () => {
    const reports = well();
    silence(reports, BETA);
    const state = merge(reports);
    expect(state.nodes.beta).toMatchObject({
      state: "unknown",
      agent: "silent",
      reason: { params: { by: "alpha" } },
    });
    expect(state.groups.Web?.state).toBe("online");
    expect(state.networks.Public?.state).toBe("unknown");
    expect(state.survives).toBeNull();
  });

  it("prefers a quorate view to another, also when that one is newer", () => {
    const reports = well();
    const { pacemaker, membership } = viewOf(reports, ALPHA);
    pacemaker.quorate = false;
    membership.quorate = false;
    heard(reports, BETA, NOW - 100);
    expect(merge(reports).seenBy).toBe("beta");
  });

  it("never shows anything good that no live agent vouches for, whatever old reports say", () => {
    fc.assert(
      fc.property(fc.nat(1e6), fc.nat(1e6), fc.boolean(), fc.boolean(), (one, two, first, second) => {
        const reports = well();
        for (const [server, age, connected] of [
          [ALPHA, one, first],
          [BETA, two, second],
        ] as const) {
          // Not connected, or too long ago: both are silence.
          const report = reports[server];
          if (report) Object.assign(report, { connected, heardAt: NOW - SILENT_AFTER_MS - 1 - age });
        }
        const state = merge(reports);
        const shown = [
          state,
          ...[state.nodes, state.groups, state.resources, state.networks, state.interfaces].flatMap((all) =>
            Object.values<{ state: string }>(all),
          ),
        ];
        expect(new Set(shown.map((each) => each.state))).toEqual(new Set(["unknown"]));
      }),
    );
  });

  it("is the same in any order of reports, with any versions of the CIB", () => {
    const version = fc.constantFrom(null, "", "0.1.0", "0.1.12", "none.of.these", "Infinity.1.1");
    fc.assert(
      fc.property(
        fc.constantFrom(0, 500, 5000),
        fc.constantFrom(0, 500, 5000),
        fc.boolean(),
        version,
        version,
        (one, two, quorate, oneHas, twoHas) => {
          const reports = well();
          Object.assign(viewOf(reports, ALPHA).pacemaker, { quorate, epoch: oneHas });
          Object.assign(viewOf(reports, BETA).pacemaker, { epoch: twoHas });
          heard(reports, ALPHA, NOW - one);
          heard(reports, BETA, NOW - two);
          expect(merge(Object.fromEntries(Object.entries(reports).reverse()))).toEqual(merge(reports));
        },
      ),
    );
  });
});
