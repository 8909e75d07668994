import { randomUUID } from "node:crypto";
import { describe, expect, it } from "vitest";
import { type Alert, alertSchema } from "@/features/notifications/server/alert";
import { concludeAlerts, type Item, type Seen } from "@/features/notifications/server/conclude-alerts";
import { renderMessage } from "@/features/notifications/server/render-message";
import type { Incident } from "@/protocol/history";

const T = 1_766_000_000_000;
const clusterId = randomUUID();

const item = (id: string, level: Item["level"], second: number): Item => {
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
    group: kind === "group" ? name : null,
    acknowledged: null,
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
  const { phases, ...rest } = failover(id, second, 1);
  return {
    ...rest,
    phases,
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

describe("what notifications report about a cluster", () => {
  it("is one message for a failover and one when the node is back, whatever else follows from it", () => {
    const told = watch(600, (second) => {
      const isOff = second >= 2 && second < 300;
      const incidents = second < 7 ? [] : [failover(1, 2, 4.7, second >= 300 ? 300 : null)];
      const risks = [item("node-down:alpha", "at-risk", 3), item("no-standby:Web", "at-risk", 8)];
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
    expect(told.map((each) => each.replace(/:.*/, ""))).toEqual(["8 begin", "68 begin"]);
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

  it("is a risk only when it lasts, all that begins with it in one message", () => {
    const risks = [item("fence-test:power", "at-risk", 0), item("fencing-off:shop", "at-risk", 60)];
    const told = watch(400, (second) => ({
      items: second < 300 ? risks.filter(({ begin }) => begin <= T + second * 1000) : [],
    }));
    expect(told.map((each) => each.replace(/:.*/, ""))).toEqual(["120 begin", "300 end"]);
    expect(watch(400, (second) => ({ items: second < 100 ? risks.slice(0, 1) : [] }))).toEqual([]);
  });

  it("is no risk while an operation changes the cluster, unless it remains afterwards", () => {
    const told = (until: number) =>
      watch(600, (second) => ({
        items: second < until ? [item("node-paused:alpha", "at-risk", 0)] : [],
        changing: second < 300,
      })).map((each) => each.replace(/:.*/, ""));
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
    expect(watch(30, () => ({ incidents }), known).map((each) => each.replace(/:.*/, ""))).toEqual([
      "0 begin",
      "0 end",
    ]);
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
