import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, it } from "vitest";
import { temporaryFolder } from "@/agent/testing/files";
import { changeOfMembers } from "@/features/database-replication/agent/follow-cluster";
import { readDatabaseRecords } from "@/features/database-replication/agent/read-records";

const stored = { node: "alpha", nodes: { alpha: "10.0.0.1", bravo: "10.0.0.2" }, network: "private" };
const nodes = (network: string, prefix: string, ...names: string[]) =>
  names.map((name, at) => ({
    name,
    addresses: { public: `192.0.2.${at + 1}`, [network]: `${prefix}.${at + 1}` },
  }));

it("a node that joins changes no member", () =>
  expect(changeOfMembers(stored, nodes("private", "10.0.0", "alpha", "bravo", "charlie"))).toBeNull());

it.each([
  ["an eviction", nodes("private", "10.0.0", "alpha"), "private", { alpha: "10.0.0.1" }],
  [
    "new addresses",
    nodes("private", "10.1.0", "alpha", "bravo"),
    "private",
    { alpha: "10.1.0.1", bravo: "10.1.0.2" },
  ],
  ["a renamed network", nodes("sync", "10.0.0", "alpha", "bravo"), "sync", stored.nodes],
  ["a removed network", nodes("other", "10.1.0", "alpha", "bravo"), null, { alpha: null, bravo: null }],
])("the members follow %s", (_change, cluster, network, addresses) =>
  expect(changeOfMembers(stored, cluster)).toEqual({ network, addresses }),
);

it("the records of the first release are reported, without the password", async () => {
  const folder = temporaryFolder();
  expect(await readDatabaseRecords(folder)).toEqual([]);
  await writeFile(
    join(folder, "mariadb.json"),
    JSON.stringify({ node: "alpha", nodes: stored.nodes, password: "x" }),
  );
  expect(await readDatabaseRecords(folder)).toBeUndefined();
  await writeFile(
    join(folder, "mariadb.history.json"),
    '{"generations": [0, 7], "wasPrimary": true, "error": null}',
  );
  expect(await readDatabaseRecords(folder)).toEqual([
    {
      engine: "mariadb",
      members: ["alpha", "bravo"],
      generation: 7,
      wasPrimary: true,
      isIncomplete: false,
      currentAt: null,
      writtenAt: null,
      successors: null,
    },
  ]);
});
