import { expect, it } from "vitest";
import type { Inspection } from "@/features/database-replication/protocol";
import { requireCopyable } from "@/features/database-replication/server/database-checks";

const empty: Inspection = {
  version: "15",
  contents: [],
  bytes: 2 ** 30,
  freeBytes: 2 ** 32,
  settings: { port: "a" },
};
const check = (standby: Partial<Inspection>) => () =>
  requireCopyable(
    new Map([
      ["alpha", { ...empty, contents: ["shop"] }],
      ["bravo", { ...empty, ...standby }],
    ]),
    "alpha",
  );

it("accepts an empty standby of a source with data", () => expect(check({})).not.toThrow());

it.each<[Partial<Inspection>, string]>([
  [{ version: "17" }, "bravo has version 17, and alpha has 15"],
  [{ contents: ["blog"] }, "it contains blog"],
  [{ freeBytes: 2 ** 30 }, "it needs 2048 MB and has 1024 MB free"],
  [{ settings: { port: "b" } }, "differ between alpha and bravo: port"],
])("refuses a standby with %j", (standby, sentence) => expect(check(standby)).toThrow(sentence));
