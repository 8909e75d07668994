import { expect, test } from "vitest";
import type { LogLine } from "@/features/logs/protocol";
import { merge } from "@/features/logs/server/read-cluster-logs";
import { withNewer } from "@/features/logs/ui/log-queries";
import { changedQuery, filterIn } from "@/features/logs/ui/log-view";

const line = (node: string, at: number): LogLine => ({
  node,
  at,
  key: `${at}`,
  text: "x",
  program: "p",
  source: "service",
  level: "notice",
  resource: null,
});
const times = (lines: readonly LogLine[]) => lines.map(({ node, at }) => `${node}${at}`);

test("an address gives the filter, and what makes no sense in it is left out", () => {
  const filter = (query: string) => filterIn(new URLSearchParams(query));
  expect(filter("resource=Web&level=loud&from=soon")).toEqual({ limit: 500, resource: "Web" });
  expect(filter("at=1000000")).toEqual({ limit: 500, from: 880_000, to: 1_180_000 });
  expect(filter("at=never")).toEqual({ limit: 500 });
  expect(changedQuery(new URLSearchParams("resource=Web&node=a"), { node: "", text: "a&b" })).toBe(
    "?resource=Web&text=a%26b",
  );
});

test("lines that come while it follows are added once, by time", () => {
  const known = { lines: [line("a", 1), line("b", 3)], nodes: [], cut: false };
  const newer = { lines: [line("a", 2), line("b", 3), line("a", 4)], nodes: [], cut: true };
  expect(times(withNewer(known, newer).lines)).toEqual(["a1", "a2", "b3", "a4"]);
  expect(withNewer(known, newer).cut).toBe(false);
});

test("nodes are merged by time, and no node looks quiet where its lines were left out", () => {
  const a = { lines: [line("a", 1), line("a", 5)], cut: false };
  const b = { lines: [line("b", 3), line("b", 4)], cut: true };
  expect(merge([a, b], 10)).toMatchObject({ cut: true });
  expect(times(merge([a, b], 10).lines)).toEqual(["b3", "b4", "a5"]);
  expect(times(merge([{ ...b, cut: false }, a], 2).lines)).toEqual(["b4", "a5"]);
});
