import { type DataCopy, type DataSet, newestCopyOf } from "@/protocol/application";

/** What choosing a copy loses. `since`: all writes after that instant. */
export type Loss = { kind: "nothing" } | { kind: "since"; at: number } | { kind: "unknown" };

export const lossOf = ({ standing, behindSince }: DataCopy): Loss => {
  if (standing === "newest") return { kind: "nothing" };
  return behindSince === null ? { kind: "unknown" } : { kind: "since", at: behindSince };
};

/** Only a complete copy that answers can be chosen. */
export const isChoosable = ({ isPresent, standing }: DataCopy): boolean =>
  isPresent && standing !== "copying" && standing !== "absent";

/** Only a choice that loses nothing is recommended and preselected (L4). */
export function recommendedCopy(dataSet: DataSet): DataCopy | null {
  const newest = newestCopyOf(dataSet);
  return newest && isChoosable(newest) ? newest : null;
}

/** Missing copies that have the newest data, or may have it. Switching their nodes on is better than any choice. */
export function awaitedCopies(dataSet: DataSet): DataCopy[] {
  const newest = newestCopyOf(dataSet);
  const candidates = newest ? [newest] : dataSet.copies.filter(({ standing }) => standing === "unknown");
  return candidates.filter(({ isPresent }) => !isPresent);
}
