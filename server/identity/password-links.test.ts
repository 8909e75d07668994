import { describe, expect, it } from "vitest";
import type { AuditEntry } from "@/protocol/audit";
import { consoleWithPeople, newName } from "@/server/identity/testing/console-with-people";

const [FIRST, SECOND] = ["lantern-orchard-47-vessel", "granite-meadow-82-harbour"];

describe("a person's links and password", { timeout: 60_000 }, () => {
  const scene = consoleWithPeople();
  async function person() {
    const name = newName();
    await scene.accept((await scene.invite(name)).secret, FIRST);
    const id = await scene.idOf(name);
    const link = async (): Promise<string> =>
      (await scene.tested.call("POST", `/api/v1/people/${id}/password-links`, scene.owner)).body.path.split(
        "#",
      )[1];
    const change = async (password: string) =>
      scene.tested.call("PUT", "/api/v1/session/password", await scene.tested.signIn(FIRST, name), {
        current: FIRST,
        password,
      });
    return { name, id, link, change };
  }

  it("a new link ends the older one", async () => {
    const { link } = await person();
    const [older, newer] = [await link(), await link()];
    expect((await scene.accept(older, SECOND)).body.code).toBe("invitation.not-valid");
    expect((await scene.accept(newer, SECOND)).status).toBe(200);
  });

  it("a new password ends the link, and the current password is no new one", async () => {
    const { link, change } = await person();
    const secret = await link();
    expect((await change(FIRST)).body.detail.fields).toEqual({ password: "password.unchanged" });
    expect((await change(SECOND)).status).toBe(200);
    expect((await scene.accept(secret, FIRST)).body.code).toBe("invitation.not-valid");
  });

  it("requests at the same time make one invitation", async () => {
    const name = newName();
    const answers = await Promise.all(Array.from({ length: 8 }, () => scene.invite(name)));
    expect(answers.filter(({ secret }) => secret !== "")).toHaveLength(1);
  });

  it("the audit names the person, and the last sign-in outlasts the sessions", async () => {
    const { name, id, link } = await person();
    const { tested, owner } = scene;
    await tested.signIn(FIRST, name);
    await scene.accept(await link(), SECOND);
    await tested.call("PUT", `/api/v1/people/${id}/disabled`, owner, { disabled: true });
    const entries: AuditEntry[] = (await tested.call("GET", `/api/v1/audit?text=${name}`, owner)).body
      .entries;
    expect(
      entries.filter(({ subject }) => subject === name).map(({ user, action }) => [user, action]),
    ).toEqual([
      ["admin", "person.disable"],
      [name, "person.set-password"],
      ["admin", "person.password-link"],
      [name, "person.join"],
      ["admin", "person.invite"],
    ]);
    expect((await tested.call("GET", "/api/v1/people", owner)).body).toContainEqual(
      expect.objectContaining({ name, sessions: 0, lastSignInAt: expect.any(Number) }),
    );
  });
});
