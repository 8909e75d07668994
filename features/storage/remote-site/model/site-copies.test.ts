import { expect, it } from "vitest";
import { type SiteEnd, siteCopies } from "@/features/storage/remote-site/model/site-copies";
import type { FilesTerm, RemoteLink } from "@/features/storage/remote-site/protocol";

const end = (role: RemoteLink["role"], files?: FilesTerm, receivedAt: number | null = null): SiteEnd => ({
  name: role,
  isPresent: true,
  link: {
    id: "link",
    term: "",
    everyMinutes: 5,
    peerClusterId: "",
    resource: "Data",
    role,
    files,
    receivedAt,
  },
});
const newer: FilesTerm = { term: 2, role: "active" };
const older: FilesTerm = { term: 1, role: "standby" };
const lost = { ...end("active"), isPresent: false };

it.each<[string, SiteEnd, SiteEnd, string[], boolean]>([
  ["all is well", end("active", newer), end("standby", older, 5), ["newest", "behind"], false],
  ["no copy has arrived", end("active"), end("standby"), ["newest", "absent"], false],
  ["the active site is lost", lost, end("standby", older, 5), ["newest", "behind"], true],
  ["it is lost before its first copy back", lost, end("standby", older), ["newest", "behind"], true],
  [
    "it is lost before the first copy of the link",
    lost,
    end("standby", { term: 0, role: "standby" }),
    ["newest", "absent"],
    true,
  ],
  [
    "both are active",
    end("active", newer),
    end("active", { ...older, role: "active" }),
    ["unknown", "unknown"],
    true,
  ],
  ["none is active (L7)", end("standby", older), end("standby", newer), ["behind", "newest"], true],
  [
    "none is active, and no disk has a term (L3)",
    end("standby"),
    end("standby"),
    ["unknown", "unknown"],
    true,
  ],
  ["the stale one is active (L7)", end("active", older), end("standby", newer), ["behind", "newest"], true],
])("the copies of two sites: %s", (_, one, other, standings, needsChoice) =>
  expect(siteCopies(one, other)).toMatchObject({
    copies: standings.map((standing) => ({ standing })),
    needsChoice,
  }),
);

it("does not date a standby by a copy that a takeover would ignore", () => {
  expect(siteCopies(lost, end("standby", newer, 5)).copies[1]).toMatchObject({
    standing: "behind",
    writtenAt: null,
  });
});

it("dates a standby by its copy if the other standby is lost, because a takeover applies it", () => {
  const { copies } = siteCopies({ ...end("standby"), isPresent: false }, end("standby", older, 5));
  expect(copies[1]).toMatchObject({ standing: "unknown", writtenAt: 5, behindSince: 5 });
});
