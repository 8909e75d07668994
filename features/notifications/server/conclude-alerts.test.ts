import { randomUUID } from "node:crypto";
import { describe, expect, it } from "vitest";
import { type Alert, alertSchema } from "@/features/notifications/server/alert";
import { concludeAlerts, type Seen } from "@/features/notifications/server/conclude-alerts";
import { renderMessage } from "@/features/notifications/server/render-message";
import type { Item } from "@/features/notifications/server/seen-items";
import type { Incident } from "@/protocol/history";

const T = 1_766_000_000_000;
const clusterId = randomUUID();

const item = (id: string, level: Item["level"], second: number, more: Partial<Item> = {}): Item => {
  const [code = "", name = ""] = id.split(":");
  const kind = code.startsWith("node") ? "node" : code.startsWith("group") ? "group" : "cluster";
  return {
    id,
    level,
    about: { kind, name },
    begin: T + second * 1000,
    fromStart: false,
    lingers: false,
    phrase: { code: "test.none", params: {}, fallback: `${name}: ${code}` },
    causes: [],
    root: { id, kind: code as Item["root"]["kind"], about: { kind, name } },
    groups: kind === "group" ? [name] : [],
    acknowledged: null,
    ...more,
  };
};

/** alpha fails; Web is served by bravo again after `outage` seconds. */
function failover(id: number, second: number, outage: number, rejoined: number | null = null): Incident {
  const [begin, serving] = [T + second * 1000, T + (second + outage) * 1000];
  return {
    id,
    kind: "node",
    subject: "alpha",
    node: "alpha",
    begin,
    end: serving,
    outcome: "failed-over",
    phases: [
      { phase: "lost", at: begin, ms: null },
      { phase: "serving", at: serving, ms: outage * 1000 },
    ],
    groups: [{ name: "Web", from: "alpha", to: "bravo", outageMs: outage * 1000, moreMs: 0 }],
    network: null,
    rejoinedAt: rejoined === null ? null : T + rejoined * 1000,
  };
}
function restart(id: number, second: number): Incident {
  return {
    ...failover(id, second, 1),
    kind: "resource",
    subject: "nginx",
    outcome: "restarted",
    groups: [{ name: "Web", from: "alpha", to: "alpha", outageMs: 1000, moreMs: 0 }],
  };
}

/** Looks each second at what `world` says, and answers what was told: `second part title`. */
function watch(
  seconds: number,
  world: (second: number) => Partial<Seen>,
  known: Alert[] = [],
  from = 0,
): string[] {
  const told: string[] = [];
  for (let second = from; second <= seconds; second++) {
    const { changed, tellings } = concludeAlerts(known, {
      clusterId,
      now: T + second * 1000,
      items: [],
      incidents: [],
      drills: [],
      newId: randomUUID,
      changing: false,
      windows: [],
      nodesUp: new Set(["alpha", "bravo"]),
      standby: new Set(["Web"]),
      silentNodes: [],
      isMonitored: true,
      serviceOf: () => ({ service: "serving", since: null }),
      ...world(second),
    });
    for (const alert of changed) expect(alertSchema.parse(alert)).toEqual(alert);
    for (const telling of tellings) {
      const { title } = renderMessage(telling, "shop", { language: "en", timeZone: "UTC" });
      told.push(`${second} ${telling.part}: ${title}`);
    }
  }
  return told;
}
const off = new Set(["bravo"]);
/** `second part` of each message. */
const withoutTitles = (told: string[]) => told.map((each) => each.replace(/:.*/, ""));

describe("what notifications report about a cluster", () => {
  it("is one message for a failover and one when the node is back, whatever else follows from it", () => {
    const told = watch(600, (second) => {
      const isOff = second >= 2 && second < 300;
      const incidents = second < 7 ? [] : [failover(1, 2, 4.7, second >= 300 ? 300 : null)];
      const risks = [item("node-down:alpha", "at-risk", 3), item("group-no-standby:Web", "at-risk", 8)];
      return { incidents, items: isOff ? risks : [], nodesUp: isOff ? off : new Set(["alpha", "bravo"]) };
    });
    expect(told).toEqual([
      "9 begin: [shop] alpha failed. Web moved to bravo and was down for 4.7 s.",
      "300 end: [shop] alpha is back. Web can fail over again.",
    ]);
  });

  it("is that the node is back, also if the incident has no record of its return", () => {
    const told = watch(200, (second) => ({ incidents: second < 7 ? [] : [failover(1, 2, 4.7)] }));
    expect(told.slice(1)).toEqual(["69 end: [shop] alpha is back. Web can fail over again."]);
  });

  it("is an outage within some ten seconds, and its end with how long it took", () => {
    const told = watch(200, (second) => ({
      items: second >= 5 && second < 62 ? [item("group-down:Web", "down", 2)] : [],
      incidents: second < 60 ? [] : [failover(1, 1, 59)],
      nodesUp: off,
    }));
    expect(told).toEqual([
      "10 begin: [shop] Web: group-down",
      "62 end: [shop] Web works again on bravo. It was down for 59 s.",
    ]);
  });

  it("is a crash a few seconds after an outage of the same group has ended", () => {
    const told = watch(120, (second) => ({
      items: second >= 5 && second < 62 ? [item("group-down:Web", "down", 2)] : [],
      incidents: [...(second < 60 ? [] : [restart(1, 1)]), ...(second < 72 ? [] : [failover(2, 66, 5)])],
      nodesUp: second >= 66 ? off : new Set(["alpha", "bravo"]),
    }));
    expect(told).toEqual([
      "10 begin: [shop] Web: group-down",
      expect.stringMatching(/^62 end: /),
      "73 begin: [shop] alpha failed. Web moved to bravo and was down for 5 s.",
    ]);
  });

  it("is not that a group is down which is shown as such a moment after it came up again", () => {
    const told = watch(30, (second) => ({
      items: second >= 2 && second < 12 ? [item("group-down:Web", "down", 2)] : [],
      incidents: second < 8 ? [] : [failover(1, 2, 5)],
      nodesUp: off,
    }));
    expect(told).toHaveLength(1);
    expect(told[0]).toContain("moved to bravo");
  });

  it("is a second outage during the first failure, too", () => {
    const told = watch(100, (second) => ({
      items: second >= 60 ? [item("group-down:Web", "down", 60)] : [],
      incidents: second < 7 ? [] : [failover(1, 2, 4)],
      nodesUp: off,
    }));
    expect(withoutTitles(told)).toEqual(["8 begin", "68 begin"]);
  });

  it("is several times the same as one message with a count, and one when it is quiet", () => {
    const crashes = [10, 60, 110, 160, 210, 260];
    const told = watch(1200, (second) => ({
      incidents: crashes.filter((at) => at + 1 <= second).map((at) => restart(at, at)),
    }));
    expect(told).toEqual([
      "13 begin: [shop] nginx failed on alpha. Web was restarted on alpha and was down for 1 s.",
      "63 begin: [shop] nginx failed on alpha. Web was restarted on alpha and was down for 1 s.",
      "113 again: [shop] nginx failed on alpha. Web was restarted on alpha and was down for 1 s.",
      "860 end: [shop] Stable for 10 minutes: nginx",
    ]);
  });

  it("is a risk only when it lasts, and unrelated risks in messages of their own", () => {
    const risks = [item("fence-test:power", "at-risk", 0), item("fencing-off:shop", "at-risk", 60)];
    const told = watch(400, (second) => ({
      items: second < 300 ? risks.filter(({ begin }) => begin <= T + second * 1000) : [],
    }));
    expect(told).toEqual([
      "120 begin: [shop] power: fence-test",
      "180 begin: [shop] shop: fencing-off",
      "300 end: [shop] Solved: power: fence-test",
      "300 end: [shop] Solved: shop: fencing-off",
    ]);
    expect(watch(400, (second) => ({ items: second < 100 ? risks.slice(0, 1) : [] }))).toEqual([]);
  });

  it("is one message for a cause with its consequences, also those that come later", () => {
    const cause = item("node-down:alpha", "at-risk", 0);
    const follows = (id: string, second: number) => item(id, "at-risk", second, { root: cause.root });
    const all = [follows("group-no-standby:Web", 0), cause, follows("folder-behind:Files", 200)];
    const told = watch(600, (second) => ({
      items: second < 500 ? all.filter(({ begin }) => begin <= T + second * 1000) : [],
    }));
    expect(told).toEqual(["120 begin: [shop] alpha: node-down", "500 end: [shop] Solved: alpha: node-down"]);
  });

  it("is a risk of its own if it only began at the time of a failover", () => {
    const told = watch(200, (second) => ({
      incidents: second < 7 ? [] : [failover(1, 2, 4.7)],
      items: [item("disk-full:other", "at-risk", 3)],
      nodesUp: off,
    }));
    expect(told.slice(1)).toEqual(["123 begin: [shop] other: disk-full"]);
  });

  describe("a slow failover", () => {
    const underWay = item("failing-over:alpha", "down", 2, { groups: ["Web"] });
    const items = [underWay, item("group-down:Web", "down", 5, { root: underWay.root })];
    const open: Incident = { ...failover(1, 2, 0), outcome: "not-back" };
    const told = (seconds: number, hasEvents = true) =>
      watch(200, (second) => ({
        items: second < 2 + seconds ? items : [],
        incidents: hasEvents ? [second < 2 + seconds ? open : failover(1, 2, seconds)] : [],
        nodesUp: off,
      }));

    it("is one message when it has ended", () => {
      expect(told(40)).toEqual(["44 begin: [shop] alpha failed. Web moved to bravo and was down for 40 s."]);
    });

    it("is an outage after a minute, or where the cluster records no incidents", () => {
      expect(told(120)).toEqual([
        expect.stringMatching(/^62 begin/),
        "122 end: [shop] Web works again on bravo. It was down for 2 min.",
      ]);
      expect(told(40, false)).toEqual([expect.stringMatching(/^10 begin/), expect.stringMatching(/^42 end/)]);
    });
  });

  it("is a new outage of an application that had come back, while another one is still down", () => {
    const isWebDown = (second: number) => second < 50 || second >= 100;
    const told = watch(120, (second) => ({
      items:
        second < 50
          ? [item("quorum-lost:shop", "down", 0, { groups: ["Web", "Shop"] })]
          : [
              item("group-down:Shop", "down", 50),
              ...(second >= 100 ? [item("group-down:Web", "down", 100)] : []),
            ],
      serviceOf: (group) => ({
        service: group === "Web" && !isWebDown(second) ? "serving" : "down",
        since: T + 50_000,
      }),
    }));
    expect(told).toEqual(["8 begin: [shop] shop: quorum-lost", "108 begin: [shop] Web: group-down"]);
  });

  it("is an outage where a reported risk gets worse, and its end where the risk remains", () => {
    const at = (level: Item["level"], second: number) => [item("group-data:Web", level, second)];
    const told = watch(400, (second) => ({
      items: second < 200 ? at("at-risk", 0) : second < 300 ? at("down", 200) : at("at-risk", 300),
    }));
    expect(withoutTitles(told)).toEqual(["120 begin", "208 begin", "300 end"]);
  });

  it("is the loss of a node also right after an instance of a clone failed there", () => {
    const instance: Incident = { ...restart(1, 0), groups: [], outcome: "kept-serving" };
    const told = watch(60, (second) => ({
      incidents: second < 26 ? [instance] : [instance, failover(2, 20, 5)],
      nodesUp: off,
    }));
    expect(told).toEqual([
      "16 begin: [shop] nginx failed on alpha. No service was affected.",
      "27 begin: [shop] alpha failed. Web moved to bravo and was down for 5 s.",
    ]);
  });

  it("claims no outage where only the console could not reach the cluster", () => {
    const told = watch(90, (second) => ({
      items: second < 60 ? [item("cluster-silent:shop", "down", 0, { groups: ["Web"] })] : [],
    }));
    expect(told[1]).toBe("60 end: [shop] Web answers again. The console could not reach it for 1 min.");
  });

  it("is not that a problem of a node is solved while that node is silent", () => {
    const told = watch(400, (second) => ({
      items: second < 200 ? [item("node-silent:alpha", "at-risk", 0)] : [],
      silentNodes: second < 300 ? ["alpha"] : [],
    }));
    expect(withoutTitles(told)).toEqual(["120 begin", "300 end"]);
  });

  it("names the node that failed where its failover has stalled", () => {
    const incidents: Incident[] = [{ ...failover(1, 2, 0), outcome: "not-back" }];
    const told = watch(30, () => ({ items: [item("group-down:Web", "down", 5)], incidents, nodesUp: off }));
    expect(told).toEqual(["13 begin: [shop] alpha failed. Web: group-down"]);
  });

  it("is one outage while its cause changes, and its end only when the application serves", () => {
    const causes = ["cluster-silent:shop", null, "quorum-lost:shop", "group-down:Web", null];
    const told = watch(400, (second) => {
      const phase = Math.floor(second / 60);
      const id = causes[phase];
      return {
        items: id ? [item(id, "down", phase * 60, { groups: ["Web"] })] : [],
        incidents: second < 300 ? [] : [failover(1, 150, 145)],
        serviceOf: () => ({ service: second < 300 ? "down" : "serving", since: T + 295_000 }),
      };
    });
    expect(told).toEqual([
      "8 begin: [shop] shop: cluster-silent",
      "300 end: [shop] Web works again on bravo. It was down for 4 min 55 s.",
    ]);
  });

  it("is not that an application works again which was deleted", () => {
    const told = watch(60, (second) => ({
      items: second < 30 ? [item("group-down:Web", "down", 0)] : [],
      serviceOf: () => ({ service: second < 30 ? "down" : "off", since: null }),
    }));
    expect(told[1]).toBe("30 end: [shop] Web was taken offline or deleted, so it no longer counts as down.");
  });

  it.each<[string, Partial<Seen>]>([
    ["a node that reported it is silent", { silentNodes: ["bravo"] }],
    ["the cluster has no quorum", { isMonitored: false }],
    ["its application is down", { serviceOf: () => ({ service: "down", since: null }) }],
  ])("is not that a risk is solved while %s", (_, unknown) => {
    const risk = item("group-no-standby:Web", "at-risk", 0);
    const told = watch(400, (second) => (second < 200 ? { items: [risk] } : second < 300 ? unknown : {}));
    expect(withoutTitles(told)).toEqual(["120 begin", "300 end"]);
  });

  it("is no outage while an operation may have stopped the application, unless something failed", () => {
    const items = [item("group-down:Web", "down", 0)];
    const told = (world: (second: number) => Partial<Seen>) =>
      withoutTitles(watch(400, (second) => ({ changing: true, items, ...world(second) })));
    expect(told((second) => ({ items: second < 100 ? items : [] }))).toEqual([]);
    expect(told((second) => ({ changing: second < 50 }))).toEqual(["50 begin"]);
    expect(told(() => ({}))).toEqual(["300 begin"]);
    expect(told(() => ({ incidents: [{ ...failover(1, 0, 0), outcome: "not-back" }] }))).toEqual(["8 begin"]);
  });

  it("is no risk while an operation changes the cluster, unless it remains afterwards", () => {
    const told = (until: number) =>
      withoutTitles(
        watch(600, (second) => ({
          items: second < until ? [item("node-paused:alpha", "at-risk", 0)] : [],
          changing: second < 300,
        })),
      );
    expect(told(290)).toEqual([]);
    expect(told(500)).toEqual(["300 begin", "500 end"]);
  });

  it("is nothing that a person has acknowledged, nor what a drill breaks", () => {
    const acknowledged = { by: "ann", at: T, reason: "known", until: null };
    const down = item("group-down:Web", "down", 0);
    expect(watch(60, () => ({ items: [{ ...down, acknowledged }] }))).toEqual([]);
    const drills = [{ from: T, to: T + 100_000 }];
    expect(watch(60, () => ({ items: [down], incidents: [failover(1, 2, 4)], drills }))).toEqual([]);
  });

  it("is what happened while the console was off, once, with its end, and nothing twice after a restart", () => {
    const known: Alert[] = [];
    const incidents = [failover(1, -600, 4.7, -300)];
    expect(withoutTitles(watch(30, () => ({ incidents }), known))).toEqual(["0 begin", "0 end"]);
    const read = known.map((alert) => alertSchema.parse(JSON.parse(JSON.stringify(alert))));
    // Another node reported late: the incident begins with another event.
    expect(watch(60, () => ({ incidents: [{ ...failover(7, -600, 4.7, -300) }] }), read, 31)).toEqual([]);
  });

  it("ends nothing while no agent reports the cluster", () => {
    const known: Alert[] = [];
    const down = item("group-down:Web", "down", 0);
    expect(watch(20, () => ({ items: [down] }), known)).toHaveLength(1);
    expect(watch(300, () => ({ items: null }), known, 21)).toEqual([]);
    expect(watch(320, () => ({ items: [] }), known, 301)).toHaveLength(1);
  });
});

describe("a maintenance window", () => {
  const windows = [{ from: T, to: T + 300_000 }];
  const items = [item("group-down:Web", "down", 2)];

  it("silences failures that are over at its end", () => {
    const incidents = [failover(1, 2, 4)];
    expect(watch(600, (second) => ({ windows, incidents, items: second < 200 ? items : [] }))).toEqual([]);
  });

  it("only delays the message about an outage or a risk that outlasts it", () => {
    expect(watch(600, () => ({ windows, items }))).toEqual([expect.stringMatching(/^301 begin/)]);
    const risks = [item("node-down:alpha", "at-risk", 3)];
    expect(watch(600, () => ({ windows, items: risks }))).toEqual([expect.stringMatching(/^330 begin/)]);
  });
});
