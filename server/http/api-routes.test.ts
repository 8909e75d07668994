import { describe, expect, it } from "vitest";
import { api } from "@/protocol/api";
import { openLive } from "@/server/http/testing/open-live";
import { consoleWithOwner } from "@/server/identity/testing/console-with-people";

describe("the port for browsers", () => {
  const scene = consoleWithOwner();
  const { asOwner, read } = scene;

  const anId = "00000000-0000-4000-8000-000000000000";
  const paths = Object.values(api).map((endpoint) => ({
    ...endpoint,
    address: endpoint.path.replaceAll(/\{id\}/g, anId).replaceAll(/\{type\}/g, "fence_x"),
    open: "open" in endpoint,
  }));

  it.each(paths.filter((path) => !path.open))(
    "answers nothing of $method $path without a session, or to one without its signature (pcs CVE-2015-1848)",
    async (path) => {
      for (const forged of ["", "understudy.session_token=forged.forged"]) {
        const { status, body } = await scene.tested.call(path.method.toUpperCase(), path.address, forged);
        expect(status).toBe(401);
        expect(body.code).toBe("sign-in.needed");
      }
    },
  );

  it("has nothing open but health and what an invited person needs", () => {
    expect(paths.filter((path) => path.open).map((path) => path.path)).toEqual([
      ...["/healthz", "/api/v1/invitation-lookups", "/api/v1/invitation-acceptances"],
    ]);
  });

  it("keeps the description of the API behind the session too", async () => {
    expect((await fetch(`${scene.tested.url}/api/v1/openapi.json`)).status).toBe(401);
    const body = await read("openapi.json");
    expect(Object.keys(body.paths)).toHaveLength(new Set(paths.map((path) => path.path)).size);
  });

  it.each([
    "/api/auth/sign-up/email",
    "/api/auth/update-user",
    "/api/auth/change-password",
    "/api/auth/get-session",
    "/api/auth/list-sessions",
    "/api/auth/is-username-available",
    "/api/auth/sign-in/email",
    "/api/auth/delete-user",
  ])("does not offer %s", async (path) => {
    expect((await scene.tested.call("POST", path, scene.owner, {})).status).toBe(404);
  });

  it("sends a stranger to the sign-in page and back to where he was going", async () => {
    const visit = (path: string, as?: string) =>
      fetch(`${scene.tested.url}${path}`, { redirect: "manual", headers: as ? { cookie: as } : {} });
    const answer = await visit("/clusters/x/groups?a=b");
    expect(answer.status).toBe(307);
    expect(answer.headers.get("location")).toBe("/sign-in?from=%2Fclusters%2Fx%2Fgroups%3Fa%3Db");
    expect((await visit("/sign-in")).status).not.toBe(307);
    expect((await visit("/clusters/x", scene.owner)).status).not.toBe(307);
  });

  it("takes a query's name once or several times", async () => {
    for (const query of ["resource=Web", "resource=Web&resource=Db", ""]) {
      expect((await asOwner("GET", `events?${query}`)).status).toBe(200);
    }
    expect((await asOwner("GET", "events?resource=%22")).status).toBe(400);
  });

  it("refuses what another site's page sends", async () => {
    const answer = await fetch(`${scene.tested.url}/api/v1/join-tokens`, {
      method: "POST",
      headers: { cookie: scene.owner, origin: "http://evil.example" },
    });
    expect(answer.status).toBe(403);
  });

  it("refuses a form, which other sites can send without asking", async () => {
    const answer = await fetch(`${scene.tested.url}/api/v1/operations`, {
      method: "POST",
      headers: { cookie: scene.owner, "content-type": "text/plain" },
      body: "{}",
    });
    expect(answer.status).toBe(400);
  });

  it("refuses a body that is too long, before reading it", async () => {
    const long = "x".repeat(2 * 1024 * 1024);
    const announced = await fetch(`${scene.tested.url}/api/v1/operations`, {
      method: "POST",
      body: long,
    }).catch(() => null);
    // Refused before it is read: the client may see the answer or the closed connection.
    expect(announced === null || announced.status === 413).toBe(true);
    expect((await fetch(`${scene.tested.url}/healthz`)).status).toBe(200);
  });

  it("sends a content security policy and forbids framing", async () => {
    const { headers } = await fetch(`${scene.tested.url}/healthz`);
    expect(headers.get("content-security-policy")).toContain("frame-ancestors 'none'");
    expect(headers.get("x-content-type-options")).toBe("nosniff");
  });

  it("keeps an idle connection for longer than the minute of a proxy", async () => {
    const answer = await fetch(`${scene.tested.url}/healthz`);
    expect(answer.headers.get("keep-alive")).toBe("timeout=65");
  });

  it("slows down guessing of passwords, and says for how long", async () => {
    const guessed = await Promise.all(
      Array.from({ length: 14 }, () =>
        scene.tested.signIn("wrong password").catch((error: Error) => error.message),
      ),
    );
    expect(guessed.filter((message) => message.includes("401"))).toHaveLength(10);
    expect(guessed.filter((message) => message.includes("429"))).toHaveLength(4);
  });

  it("refuses a live socket without a session, or from a foreign page", async () => {
    for (const headers of [
      {},
      { cookie: "understudy.session_token=x.y" },
      { cookie: scene.owner, origin: "http://evil.example" },
    ]) {
      const socket = openLive(scene.tested.url, headers as Record<string, string>);
      const outcome = await new Promise((resolve) => {
        socket.once("connect", () => resolve("connected"));
        socket.once("connect_error", () => resolve("refused"));
      });
      socket.close();
      expect(outcome).toBe("refused");
    }
  });
});
