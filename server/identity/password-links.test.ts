import { describe, expect, it } from "vitest";
import { consoleWithOwner, newName } from "@/server/identity/testing/console-with-people";
import { PASSWORD } from "@/server/testing/console-under-test";

const SECOND = "granite-meadow-82-harbour";

describe("a person's links and password", { timeout: 60_000 }, () => {
  const scene = consoleWithOwner();
  const { call, read, audited, person, invite, passwordLink, accept, disable } = scene;

  it("a new link ends the older one", async () => {
    const { id } = await person();
    const [older, newer] = [await passwordLink(id), await passwordLink(id)];
    expect((await accept(older, SECOND)).body.code).toBe("invitation.not-valid");
    expect((await accept(newer, SECOND)).status).toBe(200);
  });

  it("a new password ends the link, and the current password is no new one", async () => {
    const { id, cookie } = await person();
    const change = (password: string) =>
      call(cookie, "PUT", "session/password", { current: PASSWORD, password });
    const secret = await passwordLink(id);
    expect((await change(PASSWORD)).body.detail.fields).toEqual({ password: "password.unchanged" });
    expect((await change(SECOND)).status).toBe(200);
    expect((await accept(secret, PASSWORD)).body.code).toBe("invitation.not-valid");
  });

  it("requests at the same time make one invitation", async () => {
    const name = newName();
    const answers = await Promise.all(Array.from({ length: 8 }, () => invite(name)));
    expect(answers.filter(({ secret }) => secret !== "")).toHaveLength(1);
  });

  it("the audit names the person, and the last sign-in outlasts the sessions", async () => {
    const { name, id } = await person();
    await accept(await passwordLink(id), SECOND);
    await disable(id);
    const entries = await audited(`text=${name}`);
    expect(
      entries.filter(({ subject }) => subject === name).map(({ user, action }) => [user, action]),
    ).toEqual([
      ["admin", "person.disable"],
      [name, "person.set-password"],
      ["admin", "person.password-link"],
      [name, "person.join"],
      ["admin", "person.invite"],
    ]);
    expect(await read("people")).toContainEqual(
      expect.objectContaining({ name, sessions: 0, lastSignInAt: expect.any(Number) }),
    );
  });
});
