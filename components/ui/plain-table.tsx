import type { ReactNode } from "react";

/** On a phone the other cells scroll under them. */
const ACTIONS_STAY_VISIBLE =
  "max-md:[&_td:last-child:has(button)]:sticky max-md:[&_td:last-child:has(button)]:right-0 max-md:[&_td:last-child:has(button)]:bg-surface";

/** A short table that is shown whole: rows as children, each with its actions in a last cell that needs no heading. */
export function PlainTable({ headings, children }: { headings: readonly string[]; children: ReactNode }) {
  return (
    <table className="w-full text-left">
      <thead className="text-ink-soft text-xs">
        <tr>
          {headings.map((heading) => (
            <th key={heading} scope="col" className="break-keep py-1 pr-4 font-normal">
              {heading}
            </th>
          ))}
          <td />
        </tr>
      </thead>
      <tbody className={ACTIONS_STAY_VISIBLE}>{children}</tbody>
    </table>
  );
}
