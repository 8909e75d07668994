/** How much a test plays: `short` in `npm test` without arguments, `soak` in `npm run torture -- --soak`, otherwise `all`. */
export function atDepth<T>(values: { short?: T; all: T; soak?: T }): T {
  return values[process.env.TEST_DEPTH as keyof typeof values] ?? values.all;
}

let hasBegun = false;

/** Whether a journey has reached the step that `npm test -- FILE --from WORDS` names. Ask for each step in turn. */
export function isDue(step: string): boolean {
  hasBegun ||= step.includes(process.env.FROM_STEP ?? "");
  return hasBegun;
}
