import { expect, it } from "vitest";
import { awaitedCopies, isChoosable, lossOf, recommendedCopy } from "@/components/applications/copy-advice";
import { type DataCopy, type DataSet, dataCopy } from "@/protocol/application";

const setOf = (...copies: DataCopy[]): DataSet => ({
  kind: "database",
  resource: "Shop",
  places: "nodes",
  copies,
  needsChoice: true,
  canErase: false,
});
const stale = dataCopy({ place: "alpha", standing: "behind", isPresent: true, behindSince: 1000 });
const bravo = (standing: DataCopy["standing"], isPresent: boolean) =>
  dataCopy({ place: "bravo", standing, isPresent });

it("recommends the newest copy, wherever it is listed", () => {
  expect(recommendedCopy(setOf(stale, bravo("newest", true)))?.place).toBe("bravo");
  expect(lossOf(stale)).toEqual({ kind: "since", at: 1000 });
});

it("recommends no copy that loses data, even if it is the only one that answers (L4)", () => {
  for (const standing of ["newest", "unknown"] as const) {
    const dataSet = setOf(stale, bravo(standing, false));
    expect(recommendedCopy(dataSet)).toBeNull();
    expect(awaitedCopies(dataSet).map(({ place }) => place)).toEqual(["bravo"]);
  }
});

it("does not offer a copy that is incomplete", () => {
  expect(isChoosable(bravo("copying", true))).toBe(false);
});
