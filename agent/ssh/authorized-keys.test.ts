import { expect, it } from "vitest";
import { withLinkKeys } from "@/agent/ssh/authorized-keys";

it.each(["", "ssh-rsa A 管理员\n", "# laptop\r\n\r\nssh-rsa A\r\n", "ssh-ed25519 B understudy-other\n"])(
  "a link's keys come and go, and the other lines stay: %j",
  (file) => {
    const withKeys = (text: string, ...keys: string[]) => withLinkKeys(text, "link", "/srv/copies", keys);
    const added = withKeys(withKeys(file, "old"), "new");
    expect(added).toBe(`${file}restrict,command="/usr/bin/rrsync /srv/copies" new understudy-link\n`);
    expect(withKeys(added)).toBe(file);
  },
);

it("a last line without a line break is not joined with a new key", () => {
  expect(withLinkKeys("ssh-rsa A", "link", "/srv", ["B"])).toMatch(/^ssh-rsa A\nrestrict/);
});
