import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { expect, it } from "vitest";
import { temporaryFolder } from "@/agent/testing/files";
import { peakMemory } from "@/agent/testing/peak-memory";

async function rollBack(mib: number): Promise<number> {
  const folder = temporaryFolder();
  const copy = { snapshot: "monday", source: join(folder, "snapshot"), target: join(folder, "device") };
  for (const file of [copy.source, copy.target])
    execFileSync("dd", ["if=/dev/urandom", `of=${file}`, "bs=1M", `count=${mib}`, "status=none"]);
  const peak = await peakMemory(`
    import { beginCopy, copyChangedBlocks } from "@/features/storage/snapshots/agent/copy-changed-blocks";
    const copy = ${JSON.stringify(copy)};
    beginCopy(copy, ${mib * 1024 ** 2}).then(() => copyChangedBlocks(copy, async () => true));`);
  execFileSync("cmp", [copy.source, copy.target]);
  return peak;
}

it("the memory of a rollback does not grow with the disk (L6)", { timeout: 300_000 }, async ({
  annotate,
}) => {
  const [usual, tenfold] = [await rollBack(64), await rollBack(640)];
  await annotate(`${usual} MiB, and ${tenfold} MiB for ten times the disk`);
  expect(tenfold).toBeLessThan(usual + 20);
});
