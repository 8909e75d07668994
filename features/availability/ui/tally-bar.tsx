import { classNames } from "@/components/ui/class-names";
import type { Tally } from "@/features/availability/protocol";
import { tallyColours, tallyFields } from "@/features/availability/ui/tally-fields";

/** One period as a bar. Even one second of outage is visible in it. */
export const TallyBar = ({ tally, className }: { tally: Tally; className: string }) => (
  <span
    className={classNames("flex flex-col-reverse overflow-hidden rounded-sm border border-line", className)}
  >
    {tallyFields
      .filter((field) => tally[field] > 0)
      .map((field) => (
        <span
          key={field}
          className={`min-h-1 basis-0 ${tallyColours[field]}`}
          style={{ flexGrow: tally[field] }}
        />
      ))}
  </span>
);
