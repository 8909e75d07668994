import { describe, expect, it } from "vitest";
import { runningTiming } from "@/protocol/timing";
import { profileTiming } from "@/protocol/timing-profile";
import {
  attentionWhen,
  betaLost,
  failure,
  isStopped,
  NOW,
  nothing,
  type Reported,
  stateWhen,
  told,
} from "@/server/attention/testing/changed-reports";
import { BETA, sampleDefinition, sampleResource } from "@/server/clusters/sample-reports";
import { provenTest } from "@/server/clusters/sample-state";
import { withFenceDevice } from "@/server/clusters/testing/fence-edit";
import { checkTiming } from "@/server/operations/checks/cluster-findings";

const isBroken = ({ pacemaker }: Reported) => {
  pacemaker.resources[1] = sampleResource("Power", null);
  pacemaker.failures = [failure("Power", "alpha", "connection refused")];
};

describe("the attention list", () => {
  it("asks a person after 20 s of fencing, and says which groups wait for the answer", () => {
    const previous = stateWhen(nothing);
    const lost = stateWhen(betaLost(true), { previous });
    expect(lost.attention.map(({ id }) => id)).toEqual(["failing-over:beta"]);
    const slow = { ...provenTest, answers: provenTest.answers.map((each) => ({ ...each, tookMs: 8000 })) };
    const firstAfter = (ms: number) => {
      const nodes = { ...lost.nodes };
      if (nodes.beta) nodes.beta = { ...nodes.beta, since: NOW - ms };
      return attentionWhen(betaLost(true), { previous: { ...lost, nodes }, fenceTests: { Power: slow } })[0];
    };
    expect(firstAfter(27_000)).toMatchObject({ id: "node-not-fenced:beta", remedies: [] });
    const first = firstAfter(28_000);
    expect(first && told(first)).toEqual([
      "node-not-fenced:beta",
      "beta is lost and has not been fenced. If you are sure that it is off, confirm it.",
      ["confirm-off"],
    ]);
    expect([first?.level, first?.causes[0]?.fallback]).toEqual(["down", "Down until then: Web"]);
  });

  it.each([
    ["the default timeout", {}, "pending", [72]],
    ["the device's own timeout", { pcmk_reboot_timeout: "600", pcmk_off_timeout: "10" }, "pending", [720]],
    ["nothing once it has failed", {}, "failed", []],
  ] as const)("says how long an attempt to fence can take: %s", (_, parameters, status, seconds) => {
    const definition = withFenceDevice({ parameters });
    const attempted = (reported: Reported, server: string) => {
      betaLost(true)(reported, server);
      reported.pacemaker.fencing = [
        { target: "beta", action: "reboot", status, delegate: null, client: null, at: null, reason: null },
      ];
    };
    const previous = stateWhen(attempted, { definition });
    Object.assign(previous.nodes.beta ?? {}, { since: NOW - 20_000 });
    const item = attentionWhen(attempted, { definition, previous }).find(
      ({ kind }) => kind === "node-not-fenced",
    );
    const attempts = item?.causes.filter(({ code }) => code === "attention.fencing-attempt");
    expect(attempts?.map(({ params }) => params.seconds)).toEqual(seconds);
  });

  it("asks at once where no device has the node", () => {
    const without = withFenceDevice({ plugs: { alpha: "1" } });
    expect(attentionWhen(nothing, { definition: without }).map(told)).toEqual([
      [
        "node-unfenceable:beta",
        "No fence device can switch off beta. If it crashes, its groups stay down until you confirm that it is off.",
        ["edit-fence-device", "configure"],
      ],
    ]);
    const previous = stateWhen(nothing, { definition: without });
    expect(previous.survives).toBe(0);
    const [first] = attentionWhen(betaLost(true), { definition: without, previous });
    expect(first?.id).toBe("node-not-fenced:beta");
  });

  describe("when the fence device does not run while beta is being fenced", () => {
    const deviceIs =
      (seen: Partial<ReturnType<typeof sampleResource>>) => (reported: Reported, server: string) => {
        betaLost(true)(reported, server);
        reported.pacemaker.resources[1] = { ...sampleResource("Power", null), ...seen };
      };
    const asksAfter = (previous: ReturnType<typeof stateWhen>, change: ReturnType<typeof deviceIs>) =>
      attentionWhen(change, { previous })
        .flatMap(({ remedies }) => remedies)
        .some((remedy) => remedy.do === "confirm-off");

    it.each([
      ["is still listed on beta", deviceIs(sampleResource("Power", "beta"))],
      ["is starting on alpha", deviceIs({ role: "starting", active: true, nodes: ["alpha", "beta"] })],
      ["is stopping on alpha", deviceIs({ ...sampleResource("Power", "alpha"), role: "stopping" })],
      ["is between its stop and its start", deviceIs({})],
      ["has failed", deviceIs({ failed: true })],
    ])("shows the failover, and asks only after 20 s, if it %s", (_, change) => {
      const lost = stateWhen(change, { previous: stateWhen(nothing) });
      expect(lost.attention.map(({ id }) => id)).toContain("failing-over:beta");
      expect(asksAfter(lost, change)).toBe(false);
      Object.assign(lost.nodes.beta ?? {}, { since: NOW - 21_000 });
      expect(asksAfter(lost, change)).toBe(true);
    });

    it("asks at once if it is disabled", () => {
      expect(asksAfter(stateWhen(nothing), deviceIs({ targetRole: "stopped" }))).toBe(true);
    });

    it("asks at once if Pacemaker does not know it", () => {
      const unknown = (reported: Reported, server: string) => {
        betaLost(true)(reported, server);
        reported.pacemaker.resources.splice(1, 1);
      };
      expect(asksAfter(stateWhen(nothing), unknown)).toBe(true);
    });
  });

  it.each([
    ["is off", {}, "power-on"],
    ["has a stopped cluster service", { engine: "stopped" }, "start-service"],
    ["lost its configuration in an eviction that broke off", { engine: "none" }, "evict"],
  ])("offers the right repair for a node that %s", (_, view, remedy) => {
    const down = attentionWhen((reported, server) => {
      betaLost(false)(reported, server);
      if (server !== BETA || !("engine" in view)) return;
      reported.report.connected = true;
      Object.assign(reported.view, { ...view, pacemaker: null });
    }).find(({ id }) => id === "node-down:beta");
    expect([down?.phrase.fallback, down?.remedies]).toEqual([
      "beta is down.",
      [{ do: remedy, node: "beta" }],
    ]);
  });

  it("does not call a fence device broken that is stopped because all nodes are paused", () => {
    const kindsWhen = (standby: boolean) =>
      attentionWhen(({ pacemaker }) => {
        pacemaker.resources[1] = sampleResource("Power", null);
        for (const node of pacemaker.nodes) node.standby = standby;
      }).map(({ kind }) => kind);
    expect(kindsWhen(false)).toContain("fence-device-failed");
    expect(kindsWhen(true)).not.toContain("fence-device-failed");
  });

  it("still warns of a stopped fence device while all nodes are in maintenance", () => {
    const items = attentionWhen(({ pacemaker }) => {
      pacemaker.resources[1] = sampleResource("Power", null);
      for (const node of pacemaker.nodes) node.maintenance = true;
    });
    expect(items.map(({ kind }) => kind)).toContain("fence-device-failed");
  });

  it.each([
    [1200, 250, 500, []],
    [200, 200, 1200, []],
    [200, 250, 500, [{ kind: "timing-unfit", causes: [{ params: { ms: 100 } }] }]],
  ])(
    "judges a consensus of %i ms with pings every %i ms that time out after %i ms",
    (consensusMs, pingIntervalMs, pingTimeoutMs, items) => {
      const timing = { tokenMs: 1000, consensusMs, pingIntervalMs, pingTimeoutMs, linkMode: "active" };
      expect(attentionWhen(({ membership }) => Object.assign(membership, timing))).toMatchObject(items);
    },
  );

  it("warns of nodes that still use one network at a time with LAN-safe, but not without knet", () => {
    const isPassive = ({ membership, view }: Reported) => {
      Object.assign(membership, runningTiming(profileTiming("lan-safe", 2), 2));
      Object.assign(view.fitness ?? membership, { linkMode: "passive" });
    };
    const state = stateWhen(isPassive);
    const cause = { code: "attention.timing-switches-late" };
    expect(state.attention).toMatchObject([{ causes: [cause] }]);
    expect(checkTiming(state)).toMatchObject({ state: "warning", finding: cause });
    const definition = { ...sampleDefinition, foreignCorosyncConf: "totem {\n transport: udpu\n}\n" };
    expect(attentionWhen(isPassive, { definition }).map(({ kind }) => kind)).not.toContain("timing-unfit");
  });

  it("gives a fence device a moment to start on another node, unless it had failed", () => {
    const noPower = isStopped("Power");
    const moving = stateWhen(noPower, { previous: stateWhen(nothing) });
    expect(moving.attention).toEqual([]);
    const stoppedEarlier = structuredClone(moving);
    Object.assign(stoppedEarlier.fencing.devices.Power ?? {}, { since: NOW - 5000 });
    const failed = stateWhen(isBroken);
    for (const previous of [stoppedEarlier, failed])
      expect(attentionWhen(noPower, { previous })).toMatchObject([{ kind: "fence-device-failed" }]);
  });

  it("contains fencing that is off, a failed device, and one that was not tested since its last change", () => {
    const off = attentionWhen(({ pacemaker }) => Object.assign(pacemaker, { fencingEnabled: false }));
    expect(off.map(({ id }) => id)).toEqual(["fencing-off:Shop"]);
    const broken = attentionWhen(isBroken);
    expect(broken.map(({ id, phrase }) => [id, phrase.fallback])).toEqual([
      [
        "fence-device-failed:Power",
        "Fence device Power does not work. If a node crashes, its groups stay down.",
      ],
    ]);
    const definition = withFenceDevice({ device: null, name: "Board" });
    const [replaced] = attentionWhen(
      (reported) => {
        isBroken(reported);
        const board = { ...sampleResource("Board", "beta"), type: "stonith:fence_ipmilan", group: null };
        reported.pacemaker.resources.push(board);
      },
      { definition },
    );
    expect(replaced?.phrase.fallback).toMatch(
      /^Fence device Power does not work\. Its nodes can still be fenced/,
    );
    const changed = attentionWhen(nothing, { fenceTests: { Power: { ...provenTest, current: false } } });
    expect(changed.map(told)).toEqual([
      [
        "fence-device-untested:Power",
        "Fence device Power has not been tested since its last change. If it does not answer, failover hangs.",
        ["test-fencing"],
      ],
    ]);
  });

  it("contains a full disk before its services fail, and offers to move them away", () => {
    const GIB = 1024 ** 3;
    const [full] = attentionWhen(({ report }, server) => {
      const free = server === BETA ? 0.1 * GIB : 9 * GIB;
      report.host?.fileSystems.push({ mountPoint: "/var", size: 20 * GIB, free });
    });
    expect(full && told(full)).toEqual([
      "disk-full:beta",
      "The disk of beta is almost full: 102 MB free on /var. Services there may fail.",
      ["drain", "show"],
    ]);
  });
});

it("offers to start the stopped cluster service that a paused node needs for quorum", () => {
  const [first] = attentionWhen(({ pacemaker, membership, view }, server) => {
    if (server === BETA) Object.assign(view, { engine: "stopped", pacemaker: null, membership: null });
    Object.assign(membership, { members: [1], quorate: false });
    pacemaker.quorate = false;
    Object.assign(pacemaker.nodes[0] ?? {}, { standby: true });
    Object.assign(pacemaker.nodes[1] ?? {}, { online: false, unclean: true });
  });
  expect(first).toMatchObject({ kind: "quorum-lost", remedies: [{ do: "start-service", node: "beta" }] });
  expect(first?.causes[0]?.params).toEqual({ nodes: "beta" });
});
