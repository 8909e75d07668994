"use client";
import { StandingBadge } from "@/components/applications/copy-facts";
import type { DataSet } from "@/protocol/application";

/** The copies of a data set in one line, each with its standing. */
export const CopyList = ({ dataSet }: { dataSet: DataSet }) => (
  <ul className="flex flex-wrap gap-x-4 gap-y-1">
    {dataSet.copies.map((copy) => (
      <li key={copy.place} data-copy={copy.place} className="flex items-center gap-1.5">
        {copy.place} <StandingBadge copy={copy} />
      </li>
    ))}
  </ul>
);
