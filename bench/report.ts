import { mkdir, writeFile } from "node:fs/promises";

/** Writes `test-results/NAME.json`. */
export async function writeReport(name: string, report: object): Promise<void> {
  await mkdir("test-results", { recursive: true });
  await writeFile(`test-results/${name}.json`, JSON.stringify(report, null, 2));
}
