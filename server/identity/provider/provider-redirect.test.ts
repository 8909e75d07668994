import { describe, expect, it } from "vitest";
import { LabIdentityProvider } from "@/lab/stand/identity-provider";
import { ProviderVisitor } from "@/lab/stand/provider-visitor";
import {
  consoleWithProvider,
  consoleWithSilentProvider,
  signIn,
} from "@/server/identity/provider/testing/console-with-provider";
import { bearerOf, testConsole } from "@/server/identity/testing/console-with-people";

describe("signing in through an identity provider", { timeout: 60_000 }, () => {
  const scene = consoleWithProvider(LabIdentityProvider.start, () => new ProviderVisitor());
  const { visitor, withBoth, read, makeToken } = scene;

  describe("the way there", () => {
    it("is asked for with PKCE, state and nonce, new ones each time, and brings nothing of the console along", async () => {
      const one = visitor();
      const [first, second] = [await one.begin(signIn), await one.begin(signIn)];
      const [a, b] = [first, second].map(({ body }) => new URL(body.location).searchParams);
      expect(a?.get("redirect_uri")).toBe(
        `${scene.tested.url.replace("http:", "https:")}/api/auth/provider/callback`,
      );
      expect([a?.get("scope"), a?.get("response_type"), a?.get("code_challenge_method")]).toEqual([
        ...["openid", "code", "S256"],
      ]);
      for (const name of ["state", "nonce", "code_challenge"]) {
        expect(a?.get(name)).toMatch(/^[\w-]{43}$/);
        expect(a?.get(name)).not.toBe(b?.get(name));
      }
      const [set = ""] = first.headers.getSetCookie();
      expect(set).toMatch(
        /^__Host-understudy\.provider=[\w-]{43}; Max-Age=600; Path=\/; HttpOnly; Secure; SameSite=Lax$/,
      );
      expect(JSON.stringify(first.body)).not.toContain(set.split("=")[1]?.split(";")[0]);
      expect(first.body.location).not.toContain(scene.provider.clientSecret);
    });

    it.each([
      "https://evil.example/",
      "//evil.example",
      "/\\evil.example",
      "/\t/evil.example",
      "/\n//evil.example",
      "\\\\evil.example",
      "javascript:alert(1)",
      "/sign-in?problem=x",
      "clusters",
      "",
      `/${"x".repeat(600)}`,
    ])("leads back to no other site: %j", async (from) => {
      const { status, body } = await visitor().begin({ ...signIn, from });
      expect([status, body.code]).toEqual([400, "input.invalid"]);
    });

    it.each([
      ["nothing", {}],
      ["another purpose", { purpose: "admin" }],
      ["more than it takes", { ...signIn, redirect_uri: "https://evil.example" }],
      ["a secret that is none", { purpose: "invitation", secret: "x" }],
      ["a list", []],
      ["somebody's id", { purpose: "link", userId: "x" }],
    ])("is not told for %s", async (_, body) => {
      expect((await visitor().begin(body)).status).toBe(400);
    });

    it("is not given to another site's page, nor for a form or a GET", async () => {
      const foreign = await visitor().begin(signIn, { origin: "https://evil.example" });
      expect([foreign.status, foreign.body.code]).toEqual([403, "origin.refused"]);
      expect((await visitor().begin(signIn, { "content-type": "text/plain" })).status).toBe(400);
      for (const method of ["GET", "PUT", "DELETE"])
        expect((await scene.tested.call(method, "/api/auth/provider", scene.owner)).status).toBe(404);
      expect((await scene.tested.call("POST", "/api/auth/provider/callback", scene.owner, {})).status).toBe(
        404,
      );
    });

    it("is given without a session only to sign in, and never to a token", async () => {
      for (const purpose of ["link", "confirm"]) {
        const { status, body } = await visitor().begin({ purpose });
        expect([purpose, status, body.code]).toEqual([purpose, 401, "sign-in.needed"]);
      }
      const authorization = bearerOf(await makeToken(scene.owner, { dangerous: true }));
      const said = await visitor().begin({ purpose: "link" }, { authorization });
      expect(said.status).toBe(401);
    });

    it("is given at most thirty times a minute to a network that never completes a sign-in", async () => {
      const one = visitor();
      const said = [];
      for (let i = 0; i < 32; i++) said.push((await one.begin(signIn)).status);
      expect(said).toEqual([...Array(30).fill(200), 429, 429]);
      expect((await visitor().begin(signIn)).status).toBe(200);
    });
  });

  it("the client's secret is neither sent nor stored", async () => {
    const { login } = await withBoth();
    const one = visitor();
    await one.go(signIn, login);
    const { prisma } = scene;
    const kept = JSON.stringify([
      await prisma.auditEntry.findMany(),
      await prisma.account.findMany(),
      await prisma.session.findMany(),
      await prisma.providerLink.findMany(),
      await prisma.verification.findMany(),
    ]);
    const paths = ["session", "people", "audit", "state", "openapi.json"];
    const told = JSON.stringify(await Promise.all(paths.map((path) => read(path))));
    for (const text of [kept, told]) expect(text).not.toContain(scene.provider.clientSecret);
  });
});

describe("without an identity provider", { timeout: 60_000 }, () => {
  it("no redirect happens", async () => {
    const tested = await testConsole();
    const said = await tested.call("POST", "/api/auth/provider", "", { purpose: "sign-in" });
    expect([said.status, said.body.code]).toEqual([404, "provider.off"]);
    const back = await fetch(`${tested.url}/api/auth/provider/callback?state=x`, { redirect: "manual" });
    expect(back.headers.get("location")).toBe("/sign-in?problem=provider.off");
    const cookie = await tested.signIn();
    expect((await tested.call("GET", "/api/v1/session", cookie)).body.provider).toBe(null);
  });
});

describe("a provider that is away", { timeout: 60_000 }, () => {
  const scene = consoleWithSilentProvider(LabIdentityProvider.start);

  it("does not prevent the console from starting, is explained, and works once it is back", async () => {
    const { tested, provider } = scene;
    const begin = () => tested.call("POST", "/api/auth/provider", "", { purpose: "sign-in" });
    const away = await begin();
    expect([away.status, away.body.code]).toEqual([502, "provider.unreachable"]);
    expect(JSON.stringify(away.body)).not.toMatch(/127\.0\.0\.1|503/);
    provider.serve(tested.url);
    expect((await begin()).status).toBe(200);
  });
});
