import { afterAll, beforeAll } from "vitest";
import { backUp } from "@/server/backup/backup";
import { restore } from "@/server/backup/restore";
import { releasedConsole } from "@/server/backup/testing/released-console";
import { consoleIn, log, migrations } from "@/server/backup/testing/small-console";

/** A data directory, or the settings of a console that keeps something outside of it. */
type Place = string | Parameters<typeof restore>[2];
const settingsOf = (place: Place) => (typeof place === "string" ? consoleIn(place) : place);

export const backUpTo = (file: string, place: Place, options: Partial<Parameters<typeof backUp>[1]> = {}) =>
  backUp(file, { passphrase: null, version: "0.1.0", ...options }, settingsOf(place), log);

export const restoreFrom = (
  file: string,
  place: Place,
  options: Partial<Parameters<typeof restore>[1]> = {},
) => restore(file, { passphrase: null, replace: false, migrations, ...options }, settingsOf(place), log);

/** The data of a released console, for the tests of this `describe`. */
export function suiteReleasedConsole() {
  const released = {} as Awaited<ReturnType<typeof releasedConsole>>;
  beforeAll(async () => void Object.assign(released, await releasedConsole()), 120_000);
  afterAll(() => released.remove?.());
  return released;
}
