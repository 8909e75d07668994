interface Timing {
  /** Measured on the monotonic clock: setting the time does not move the deadline. */
  withinMs: number;
  everyMs: number;
  /** Called after each look that found nothing. If it returns true, `withinMs` starts again. */
  isExtended?: (() => boolean) | undefined;
  /** false: waiting does not keep the process alive. */
  ref?: boolean;
}

/**
 * Calls `look` until it returns something other than false, and returns that. Returns false if a look ends after the deadline and
 * found nothing. It looks at least once and never interrupts a look. To cancel the wait, throw in `look`.
 */
export async function poll<Found>(
  look: () => Found | false | Promise<Found | false>,
  { withinMs, everyMs, isExtended, ref = true }: Timing,
): Promise<Found | false> {
  let since = performance.now();
  for (;;) {
    const found = await look();
    if (found !== false) return found;
    if (isExtended?.()) since = performance.now();
    else if (performance.now() - since >= withinMs) return false;
    await new Promise((resolve) => {
      const timer = setTimeout(resolve, everyMs);
      if (!ref) timer.unref();
    });
  }
}

/** Repeats `work` while it fails with an error that `isTransient` accepts. After the deadline it throws the last error. */
export async function retry<Result>(
  work: () => Promise<Result>,
  timing: Timing,
  isTransient: (thrown: unknown) => boolean = () => true,
): Promise<Result> {
  let last: unknown;
  const done = await poll(async () => {
    try {
      return { result: await work() };
    } catch (thrown) {
      if (!isTransient(thrown)) throw thrown;
      last = thrown;
      return false;
    }
  }, timing);
  if (!done) throw last;
  return done.result;
}
