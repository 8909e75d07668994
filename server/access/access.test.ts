import { randomUUID } from "node:crypto";
import { beforeAll, describe, expect, it } from "vitest";
import { LabIdentityProvider } from "@/lab/stand/identity-provider";
import { api, type EndpointName } from "@/protocol/api";
import { operationTypeSchema } from "@/protocol/operation";
import { endpointRules, operationRules } from "@/server/access/access-table";
import { consoleWithEveryone, enough, people } from "@/server/access/testing/console-with-everyone";
import { bearerOf } from "@/server/identity/testing/console-with-people";
import { goodInAddress } from "@/server/testing/bad-addresses";
import { badRequests } from "@/server/testing/bad-requests";

describe("who may do what", { timeout: 120_000 }, () => {
  const scene = consoleWithEveryone(LabIdentityProvider.start);
  const { cookies, taken, callAs, outcome } = scene;

  /** The value of {id}: the test's cluster or server, or an id that does not exist. */
  const idFor = (name: EndpointName) => {
    const rule = endpointRules[name];
    if (typeof rule !== "object") return randomUUID();
    if (rule.on === "cluster") return scene.known.clusterId;
    return rule.on === "server" ? (scene.known.members[0] ?? "") : randomUUID();
  };
  const queryOf: Partial<Record<EndpointName, () => string>> = {
    listOperations: () => `?clusterId=${scene.known.clusterId}`,
    listEvents: () => `?clusterId=${scene.known.clusterId}`,
    exportHistory: () => "?format=json",
    exportAudit: () => "?format=json",
    getStateAt: () => "?at=1",
    downloadSnapshotFile: () => "?resource=Files&node=alpha&snapshot=data-1&path=/letter",
    getTimeline: () => "?from=1&to=2",
  };

  const addressFor = (name: EndpointName) =>
    api[name].path.replace(/\{(\w+)\}/g, (_, each) => {
      if (each === "id") return idFor(name);
      return name === "describeFenceType" ? "fence_x" : (goodInAddress[`params.${each}`] ?? "x");
    }) + (queryOf[name]?.() ?? "");

  describe.each(Object.keys(api) as EndpointName[])("the endpoint %s", (name) => {
    const rule = endpointRules[name];
    it.each(people)(`answers %s as the table says`, async (who) => {
      const { method } = api[name];
      const said = outcome(await callAs(who, method.toUpperCase(), addressFor(name)));
      if (rule === "anyone") return expect(said).toBe("let through");
      if (who === "nobody") return expect(said).toBe("stranger");
      if (typeof rule === "string") return expect(said).toBe("let through");
      const here = rule.on === "cluster" || rule.on === "server" || rule.on === "queried";
      expect(said).toBe(enough(who, rule.role, here ? "here" : "all") ? "let through" : "refused");
    });
  });

  describe("a token that lends an owner's rights up to administrator", () => {
    let bearer: string;
    beforeAll(async () => {
      bearer = bearerOf(await scene.makeToken(cookies.owner ?? "", { dangerous: true }));
    });

    it.each(Object.keys(api) as EndpointName[])("gets at %s as the table says", async (name) => {
      const rule = endpointRules[name];
      const { method } = api[name];
      const said = await scene.tested.call(method.toUpperCase(), addressFor(name), bearer);
      const expected =
        "inPerson" in api[name] || (typeof rule === "object" && rule.role === "owner")
          ? "refused"
          : "let through";
      expect(outcome(said), JSON.stringify(said.body)).toBe(expected);
    });
  });

  describe.each([
    ["sign-in", {}, "anyone"],
    ["invitation", { secret: "A".repeat(43) }, "anyone"],
    ["link", {}, "signed-in"],
    ["confirm", {}, "signed-in"],
  ] as const)("the way to the identity provider for %s", (purpose, more, rule) => {
    it.each(people)("is open to %s as is said", async (who) => {
      const said = outcome(await callAs(who, "POST", "/api/auth/provider", { purpose, ...more }));
      expect(said).toBe(who === "nobody" && rule === "signed-in" ? "stranger" : "let through");
    });
  });

  it.each(people)("a callback without a started sign-in gets nothing: %s", async (who) => {
    const back = `${scene.tested.url}/api/auth/provider/callback?code=x&state=${"x".repeat(43)}`;
    const answer = await fetch(back, { redirect: "manual", headers: { cookie: cookies[who] ?? "" } });
    expect(answer.headers.get("location")).toBe("/sign-in?problem=provider.begin-again");
    expect(answer.headers.getSetCookie().filter((each) => each.includes("session"))).toEqual([]);
  });

  it("an endpoint for one's own is one's own: sessions", async () => {
    const { body: me } = await callAs("nothing", "GET", "/api/v1/session");
    const own = await callAs("nothing", "GET", `/api/v1/people/${me.user.id}/sessions`);
    expect([own.status, own.body.length, own.body[0].own]).toEqual([200, 1, true]);
    expect(outcome(await callAs("operator", "GET", `/api/v1/people/${me.user.id}/sessions`))).toBe("refused");
    expect(outcome(await callAs("owner", "GET", `/api/v1/people/${me.user.id}/sessions`))).toBe(
      "let through",
    );
  });

  it("data without a cluster needs a role for the whole console", async () => {
    for (const path of [
      "/api/v1/operations",
      "/api/v1/events",
      `/api/v1/servers/${scene.known.free[0]}/fence-types`,
    ]) {
      expect([path, outcome(await callAs("viewer_here", "GET", path))]).toEqual([path, "refused"]);
      expect([path, outcome(await callAs("viewer", "GET", path))]).toEqual([path, "let through"]);
    }
  });

  it("an address is checked only from servers that one administers", async () => {
    const ask = (who: string, server = "") =>
      callAs(who, "POST", "/api/v1/drafts/address-checks", {
        adapters: { [server]: "eth0" },
        address: "192.0.2.1",
      });
    const [member, free] = [scene.known.members[0], scene.known.free[0]];
    expect(outcome(await ask("administrator_here", member))).toBe("let through");
    expect(outcome(await ask("operator_here", member))).toBe("refused");
    expect(outcome(await ask("administrator_there", member))).toBe("refused");
    expect(outcome(await ask("administrator_here", free))).toBe("refused");
    expect(outcome(await ask("administrator", free))).toBe("let through");
  });

  describe.each(operationTypeSchema.options)("the operation %s", (type) => {
    const { role, on } = operationRules[type];
    // The cluster has two nodes and no witness, so watchdog fencing takes a server outside it as the witness.
    const isBeyondCluster = on === "console" || type === "watchdog-fencing.enable";
    it.each(people)("is asked for by %s as the table says", async (who) => {
      const count = () => scene.prisma.operation.count();
      const before = await count();
      const may = who !== "nobody" && enough(who, role, isBeyondCluster ? "all" : "here");
      // With an id that somebody else's operation has: nothing comes of what is let through.
      const said = await callAs(who, "POST", "/api/v1/operations", {
        ...badRequests(scene.known)[type]?.good,
        id: taken,
      });
      expect(outcome(said), JSON.stringify(said.body)).toBe(
        who === "nobody" ? "stranger" : may ? "let through" : "refused",
      );
      if (may) expect(said.body.code).toBe("operation.id-taken");
      expect(await count()).toBe(before);
    });
  });

  it("a change that names a witness takes the role for everything, as any server may be it", async () => {
    const witness = { serverId: scene.known.free[0], address: "203.0.113.7" };
    const change = {
      type: "configuration.change",
      clusterId: scene.known.clusterId,
      expectedRevision: 1,
      edits: [{ type: "set-witness", witness }],
    };
    const ask = (who: string) => callAs(who, "POST", "/api/v1/operations", { id: taken, ...change });
    expect(outcome(await ask("administrator_here"))).toBe("refused");
    expect((await ask("administrator_here")).body.code).toBe("access.refused");
    expect(outcome(await ask("administrator"))).toBe("let through");
  });

  it("the firewall and the cures of a server outside the cluster take the role for everything", async () => {
    const { clusterId } = scene.known;
    const [serverId] = scene.known.free;
    const cures = [{ serverId, cure: { kind: "stop-unit", unit: "shop" }, digest: "0".repeat(64) }];
    const openings = [
      { serverId, protocol: "tcp", port: 22, lastPort: 22, from: "192.0.2.0/24", to: "192.0.2.1" },
    ];
    const edits = [{ type: "set-witness", witness: { serverId, address: "203.0.113.7" } }];
    for (const [path, body] of [
      ["operations", { type: "servers.cure", clusterId, cures }],
      ["operations", { type: "servers.cure", clusterId: null, cures }],
      ["operations", { type: "firewall.prepare", clusterId, openings }],
      ["operations", { type: "firewall.prepare", clusterId: null, openings }],
      [
        `clusters/${clusterId}/port-preview`,
        { type: "configuration.change", clusterId: taken, expectedRevision: 1, edits },
      ],
    ] as const) {
      const ask = (who: string) => callAs(who, "POST", `/api/v1/${path}`, { id: taken, ...body });
      expect(outcome(await ask("administrator_here"))).toBe("refused");
      expect(outcome(await ask("administrator"))).toBe("let through");
    }
  });

  it("deny by default (Portainer CVE-2026-44848): every registered route is in the table, and every other one is refused", async () => {
    const registered = scene.tested.parts.routes
      .filter(({ method, path }) => method !== "ALL" || path !== "/*")
      .map(({ method, path }) => `${method} ${path.replace(/:(\w+)/g, "{$1}")}`);
    const listed = Object.values(api).map(({ method, path }) => `${method.toUpperCase()} ${path}`);
    expect([...new Set(registered)].sort()).toEqual(
      [
        ...[...listed, "GET /api/v1/openapi.json", "ALL /api/auth/*"],
        ...["POST /api/auth/provider", "GET /api/auth/provider/callback"],
      ].sort(),
    );
    expect(outcome(await callAs("nobody", "GET", "/api/v1/openapi.json"))).toBe("stranger");
    for (const path of [
      "/api",
      "/api/",
      "/api/v1",
      "/api/v2/state",
      "/api/v1/people/",
      "/api/v1//people",
      "/api/auth/admin",
    ])
      expect([path, (await callAs("owner", "GET", path)).status]).toEqual([path, 404]);
    for (const method of ["PUT", "PATCH", "DELETE"])
      expect((await callAs("owner", method, "/api/v1/state")).status).toBe(404);
  });

  it("no header gets past it (Next.js CVE-2025-29927)", async () => {
    for (const header of [
      "x-middleware-subrequest",
      "x-original-url",
      "x-rewrite-url",
      "x-forwarded-host",
      "x-http-method-override",
    ]) {
      const answer = await fetch(`${scene.tested.url}/api/v1/people`, {
        headers: { cookie: cookies.viewer ?? "", [header]: "middleware:middleware:/healthz" },
      });
      expect([header, answer.status]).toEqual([header, 403]);
    }
  });
});
