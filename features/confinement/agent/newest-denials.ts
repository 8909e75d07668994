import { type Denial, MOST_DENIALS } from "@/features/confinement/protocol";
import { groupBy } from "@/protocol/group-by";

/** A program that is denied all the time must not displace the others. */
const MOST_OF_SUBJECT = 10;

/** One of each cause, newest first. For SELinux, files with the same label have the same cause. */
export function newestDenials(denials: readonly Denial[]): Denial[] {
  const byAge = (one: Denial, other: Denial) => other.at - one.at;
  const causes = groupBy([...denials].sort(byAge), ({ subject, permissions, kind, type, path, port }) =>
    JSON.stringify([subject, permissions, kind, type ?? path, port]),
  );
  const distinct = [...causes.values()].flatMap((same) => same.slice(0, 1));
  return [...groupBy(distinct, ({ subject }) => subject).values()]
    .flatMap((own) => own.slice(0, MOST_OF_SUBJECT))
    .sort(byAge)
    .slice(0, MOST_DENIALS);
}
