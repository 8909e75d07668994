import { expect, it } from "vitest";
import { PREVIEWS_SINCE, type Preview } from "@/features/database-replication/protocol";
import { databaseHandlers } from "@/features/database-replication/server/check-database";
import { problemError } from "@/protocol/phrase";
import { sampleDefinition } from "@/server/clusters/sample-reports";

/** The answer for a database from alpha, if the nodes tell this. */
async function checked(
  nodes: Record<"alpha" | "beta", Preview | Error>,
  setAside = false,
  protocol = PREVIEWS_SINCE,
) {
  const hub = {
    greetingOf: () => ({ protocol }),
    async runTask(_server: string, _task: string, { node }: { node: "alpha" | "beta" }) {
      if (nodes[node] instanceof Error) throw nodes[node];
      return nodes[node];
    },
  };
  const { checkDatabase } = databaseHandlers({
    hub,
    clusters: { require: () => ({ definition: sampleDefinition }) },
  } as never);
  const { faults, unchecked } = await checkDatabase({
    params: {},
    body: { engine: "postgresql", source: "alpha", setAside },
  } as never);
  return [...faults.map(({ code }) => code), ...unchecked];
}

const empty = { version: "15", contents: [], origin: null };
const shop = { ...empty, contents: ["shop"] };

it("names a first primary that is not the node with the data, unless that is to be set aside", async () => {
  expect(await checked({ alpha: shop, beta: empty })).toEqual([]);
  expect(await checked({ alpha: empty, beta: shop })).toEqual(["replication.has-data"]);
  expect(await checked({ alpha: empty, beta: shop }, true)).toEqual([]);
});

it("does not refuse a standby's data beside a stopped source, whose copy it may be", async () => {
  expect(await checked({ alpha: { version: "15" }, beta: shop })).toEqual(["alpha"]);
  expect(await checked({ alpha: { version: "14" }, beta: shop })).toEqual([
    "replication.versions-differ",
    "alpha",
  ]);
});

it("lists a node's refusal, and calls a node unchecked that fails or has an older agent", async () => {
  const atBoot = problemError({
    code: "replication.starts-at-boot",
    params: { node: "alpha", engine: "PostgreSQL", detail: "postgresql" },
  });
  expect(await checked({ alpha: atBoot, beta: new Error("silent") })).toEqual([
    "replication.starts-at-boot",
    "beta",
  ]);
  expect(await checked({ alpha: shop, beta: shop }, false, PREVIEWS_SINCE - 1)).toEqual(["alpha", "beta"]);
});
