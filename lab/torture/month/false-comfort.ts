import type { Paged } from "@/lab/stand/pager";

/** What the console showed and what the client got, at one moment of the monotonic clock. */
export interface Look {
  at: number;
  isGreen: boolean;
  /** The sentences of the attention list. */
  problems: string[];
  /** When the last acknowledged write began. */
  wroteAt: number;
}

/** The cluster needs time to notice a failure, and a client to time out. */
const NOTICED_WITHIN_MS = 45_000;
/** The console waits until a problem has stayed away, so one that is listed on both sides of its message stood. */
const AROUND_MS = 2000;

/** Where the console said that all was well while it was not. `looks`: oldest first. */
export const falseComfort = (looks: readonly Look[], messages: readonly Paged[]): string[] => [
  ...greenWhileFailing(looks),
  ...messages.flatMap((message) => falseRecoveries(message, looks)),
];

function greenWhileFailing(looks: readonly Look[]): string[] {
  let greenSince = Number.POSITIVE_INFINITY;
  for (const { at, isGreen, wroteAt } of looks) {
    greenSince = isGreen ? Math.min(greenSince, at) : Number.POSITIVE_INFINITY;
    if (at - Math.max(greenSince, wroteAt) > NOTICED_WITHIN_MS)
      return [`the application was green while its client failed for ${NOTICED_WITHIN_MS / 1000} s`];
  }
  return [];
}

function falseRecoveries({ at, title, text }: Paged, looks: readonly Look[]): string[] {
  const near = looks.filter((look) => Math.abs(look.at - at) <= AROUND_MS);
  const stood = [...`${title}\n${text}`.matchAll(/Solved: (.*)/g)].filter(
    ([, problem = ""]) => near.length > 0 && near.every(({ problems }) => problems.includes(problem)),
  );
  const later = looks.find((look) => look.at >= at + NOTICED_WITHIN_MS);
  const wasDown = title.includes("works again") && later && later.wroteAt < at - NOTICED_WITHIN_MS;
  return stood.length > 0 || wasDown ? [`"${title}" was sent while the problem stood`] : [];
}
