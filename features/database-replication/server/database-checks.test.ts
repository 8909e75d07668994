import { expect, it } from "vitest";
import type { Inspection } from "@/features/database-replication/protocol";
import {
  requireCopyable,
  requireNewestKnown,
  requireSuitableStandby,
} from "@/features/database-replication/server/database-checks";
import { dataCopy, type Standing } from "@/protocol/application";

const empty: Inspection = {
  version: "15",
  contents: [],
  bytes: 2 ** 30,
  freeBytes: 2 ** 32,
  settings: { port: "a" },
};
const check =
  (standby: Partial<Inspection>, setAside = false) =>
  () =>
    requireCopyable(
      new Map([
        ["alpha", { ...empty, contents: ["shop"], origin: { id: "1", transactions: 900 } }],
        ["bravo", { ...empty, ...standby }],
      ]),
      "alpha",
      setAside,
    );

it("accepts an empty standby of a source with data", () => expect(check({})).not.toThrow());

it("accepts a former standby's copy, and any other database on request (L8)", () => {
  expect(check({ contents: ["shop"], origin: { id: "1", transactions: 900 } })).not.toThrow();
  expect(check({ contents: ["blog"] }, true)).not.toThrow();
});

it.each<[Partial<Inspection>, string]>([
  [{ version: "17" }, "bravo has version 17, and alpha has 15"],
  [{ contents: ["blog"] }, "it contains blog"],
  [{ contents: ["shop"], origin: { id: "2", transactions: 5 } }, "it contains shop"],
  [
    { contents: ["shop"], origin: { id: "1", transactions: 901 } },
    "bravo has a newer copy of this database than alpha",
  ],
  [{ freeBytes: 2 ** 30 }, "it needs 2048 MB and has 1024 MB free"],
  [{ settings: { port: "b" } }, "differ between alpha and bravo: port"],
])("refuses a standby with %j", (standby, sentence) => expect(check(standby)).toThrow(sentence));

it("refuses a deletion while a node that may have the newest data is away (L3)", () => {
  const deleting = (standing: Standing) => () =>
    requireNewestKnown({
      kind: "database",
      resource: "Shop",
      places: "nodes",
      needsChoice: false,
      canErase: true,
      copies: [
        dataCopy({ place: "alpha", standing, isPresent: true }),
        dataCopy({ place: "bravo", standing: "unknown", isPresent: false }),
      ],
    });
  expect(deleting("unknown")).toThrow("bravo is not up");
  expect(deleting("newest")).not.toThrow();
});

it("an empty first primary is refused while another node may have data, even with consent to set it aside", () => {
  const source = { node: "alpha", version: "15", lacks: "data" as const, contents: [] };
  const stopped = { node: "bravo", version: "15" };
  expect(() => requireSuitableStandby(stopped, source, true)).toThrow("Choose bravo");
  expect(() => requireSuitableStandby({ ...stopped, contents: [] }, source)).not.toThrow();
});
