import { expect, it } from "vitest";
import { Ledger } from "@/lab/torture/month/ledger";

it("reports acknowledged entries that are missing, once, unless the console had announced their loss", async () => {
  const ledger = new Ledger(async (entries) => entries.slice(0, 2));
  await ledger.writeBatch();
  const between = performance.now();
  await ledger.writeBatch();
  ledger.excuse(between, performance.now());

  expect(await ledger.takeLoss(async () => [1])).toEqual([2]);
  expect(await ledger.takeLoss(async () => [1])).toEqual([]);
});
