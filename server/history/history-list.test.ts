import { randomUUID } from "node:crypto";
import { beforeAll, describe, expect, it } from "vitest";
import type { EventKind } from "@/protocol/event";
import { EventHistory } from "@/server/clusters/event-history";
import { recordedHistory, START } from "@/server/history/testing/recorded-history";
import { agentEvent } from "@/server/history/testing/sample-events";

describe("a cluster's history as a list", () => {
  const history = recordedHistory();
  let made: ReturnType<typeof history.scene>;
  beforeAll(async () => {
    made = history.scene();
    let sequence = 0;
    const from = { serverId: randomUUID(), reporter: "beta", clusterId: made.clusterId };
    const params = { task: "monitor" };
    const event = (
      second: number,
      kind: EventKind,
      node: string | null,
      resource: string | null,
      text = "",
    ) =>
      agentEvent({
        sequence: ++sequence,
        at: START + second * 1000 + 500,
        kind,
        node,
        resource,
        text,
        params,
      });
    const events = [
      event(1, "node-lost", "alpha", null, "lost"),
      event(2, "fenced", "alpha", null, "Operation reboot of alpha by beta for pacemaker: OK"),
      event(3, "resource-started", "beta", "Web-Server", '=cmd|"/c calc"!A0'),
      event(3, "resource-started", "beta", "Web-Address"),
      event(9, "carrier-lost", null, null),
    ];
    // The server's clock is half a second ahead.
    await new EventHistory(history.database).store(events, from, 500);
    const requestedAt = new Date(START + 3000);
    await history.database.prisma.operation.create({
      data: {
        id: randomUUID(),
        type: "group.move",
        clusterId: made.clusterId,
        subject: "Web",
        target: "beta",
        requestedBy: "admin",
        requestedAt,
        request: {},
        state: "failed",
        steps: [],
        endedAt: requestedAt,
        problem: { code: "x.y", message: "beta cannot take Web", params: {}, detail: {} },
      },
    });
  });
  const kindsOf = async (query: string) => {
    const { entries } = await made.get(`history?${query}`);
    return entries.map(
      (entry: { source: string; event?: { kind: string } }) => entry.event?.kind ?? "operation",
    );
  };

  it("merges events and operations, newest first, by the console's clock, page after page", async () => {
    const all = await made.get("history");
    expect(all.next).toBeNull();
    expect(all.entries.map(({ at }: { at: number }) => (at - START) / 1000)).toEqual([9, 3, 3, 3, 2, 1]);
    const paged = [];
    let before = "";
    for (let page = 0; page < 3; page += 1) {
      const answer = await made.get(`history?limit=2${before}`);
      paged.push(...answer.entries);
      before = `&before=${answer.next}`;
    }
    expect(before).toBe("&before=null");
    expect(paged).toEqual(all.entries);
  });
  it("filters by kind, node, resource and time, all at once", async () => {
    expect(await kindsOf("kinds=fenced&kinds=operation")).toEqual(["operation", "fenced"]);
    expect(await kindsOf("node=alpha")).toEqual(["fenced", "node-lost"]);
    expect(await kindsOf("resource=Web&resource=Web-Server")).toEqual(["operation", "resource-started"]);
    expect(await kindsOf(`from=${START + 2000}&to=${START + 3000}`)).toEqual(["fenced"]);
    expect(await kindsOf("node=beta&kinds=fenced&resource=Web-Server")).toEqual([]);
  });
  it("finds words, half typed ones, quoted ones and left-out ones, and takes any text for words", async () => {
    expect(await kindsOf("text=reboot")).toEqual(["fenced"]);
    expect(await kindsOf("text=rebo")).toEqual(["fenced"]);
    expect(await kindsOf("text=started%20web")).toEqual(["resource-started", "resource-started"]);
    expect(await kindsOf("text=Web-Server")).toEqual(["resource-started"]);
    expect(await kindsOf("text=cannot%20take")).toEqual(["operation"]);
    expect(await kindsOf("text=alpha%20-reboot")).toEqual(["node-lost"]);
    expect(await kindsOf("text=xyz&textKinds=carrier-lost")).toEqual(["carrier-lost"]);
    for (const nasty of ["'", "';--", '-"a b"', "!!&|()", ":*", "\\", "<->", "%", "隔离", "-"]) {
      expect((await made.ask(`history?text=${encodeURIComponent(nasty)}`)).status).toBe(200);
    }
  });
  it("refuses what is no filter", async () => {
    for (const query of [
      "kinds=x",
      "before=1",
      "limit=9999",
      "resource='",
      "from=-1",
      "other=1",
      "before=1.e1'",
    ])
      expect((await made.ask(`history?${query}`)).status).toBe(400);
  });
  it("is exported with the same filters, safe for spreadsheets", async () => {
    const csv = await made.ask("history/export?format=csv&resource=Web-Server");
    expect(csv.headers.get("content-type")).toContain("text/csv");
    expect(csv.headers.get("content-disposition")).toMatch(/^attachment; filename="[\w.-]+\.csv"$/);
    const [head, line, end] = csv.text.split("\r\n");
    expect(head).toMatch(/^at,source,kind,node,/);
    expect(line).toContain(
      '2026-01-01T12:00:03.000Z,event,resource-started,beta,Web-Server,beta,,"\'=cmd|""/c',
    );
    expect(end).toBe("");
    const json = JSON.parse((await made.ask("history/export?format=json")).text);
    expect(json.entries).toEqual((await made.get("history")).entries);
    expect(json.filter).toEqual({});
  });
  it("shows incidents from its events", async () => {
    expect(await made.get(`incidents?from=${START - 1000}`)).toMatchObject([
      {
        kind: "node",
        subject: "alpha",
        phases: [{}, { at: START + 1000 }, { at: START + 2000, ms: 1000 }, {}, {}, {}],
      },
    ]);
  });
});
