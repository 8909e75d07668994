import { longTests } from "@/e2e/long-tests";

export const partNames = ["checks", "unit", "scheduler", "hosts", "browser"] as const;
export type PartName = (typeof partNames)[number];

/** Which parts run, each with the files it is limited to; empty: all of its files. */
export type Chosen = Partial<Record<PartName, string[]>>;

const partOf = (file: string): PartName | null => {
  if (file.endsWith(".e2e.ts")) return "browser";
  if (file === "lab/cib-law/law.lab.test.ts") return "scheduler";
  if (file.endsWith(".lab.test.ts")) return "hosts";
  return /\.test\.tsx?$/.test(file) && !file.endsWith(".uml.test.ts") ? "unit" : null;
};

/**
 * What `npm test -- NAME…` runs: `all`, names of parts, or words from the names of test files. Without any, everything but the
 * long tests.
 * @throws Error for a name that is neither
 */
export function chosenTests(names: readonly string[], files: readonly string[]): Chosen {
  if (names.includes("all")) return Object.fromEntries(partNames.map((part) => [part, []]));
  if (names.length === 0) {
    const short = (part: PartName) =>
      files.filter((file) => partOf(file) === part && !longTests.includes(file)).sort();
    return { checks: [], unit: [], scheduler: [], hosts: short("hosts"), browser: short("browser") };
  }
  const chosen: Chosen = {};
  const whole = partNames.filter((part) => names.includes(part));
  for (const name of names) {
    if (whole.some((part) => part === name)) continue;
    const found = files.filter((file) => file.includes(name) && partOf(file));
    if (found.length === 0)
      throw new Error(`No test file is called ${name}, and the parts are ${partNames.join(", ")}.`);
    for (const file of found) {
      const part = partOf(file);
      if (part) chosen[part] = [...new Set([...(chosen[part] ?? []), file])];
    }
  }
  for (const part of whole) chosen[part] = [];
  return chosen;
}
