/** For reports, which have one line and no details. `toProblem` would hide the cause of a plain error there. */
export const causeOf = (thrown: unknown): string =>
  thrown instanceof Error ? thrown.message : String(thrown);
