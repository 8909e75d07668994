import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { peakMemory } from "@/agent/testing/peak-memory";

async function takeOver(scale: number): Promise<number> {
  const root = await mkdtemp(join(tmpdir(), "understudy-memory-"));
  onTestFinished(() => rm(root, { recursive: true }), 60_000);
  const copy = join(root, ".snapshots/link/20260105T120000Z");
  for (let folder = 0; folder < 20 * scale; folder++) {
    await mkdir(`${copy}/${folder}`, { recursive: true, mode: 0o700 });
    for (let file = 0; file < 100; file++) await writeFile(`${copy}/${folder}/${file}`, `${folder} ${file}`);
  }
  execFileSync("dd", ["if=/dev/urandom", `of=${copy}/image`, "bs=1M", `count=${16 * scale}`, "status=none"]);
  // The previous copy shares the unchanged files.
  execFileSync("cp", ["--archive", "--link", copy, join(copy, "../20260105T110000Z")]);
  await writeFile(`${copy}.complete`, "");
  const peak = await peakMemory(`
    import { applyCopy } from "@/features/storage/remote-site/agent/apply-copy";
    applyCopy(${JSON.stringify({ root, held: join(root, ".snapshots") })}, { id: "link", links: true }, { signal: new AbortController().signal, progress() {} });`);
  execFileSync("diff", ["--recursive", "--exclude=.snapshots", copy, root]);
  return peak;
}

it.runIf(existsSync("/usr/bin/rsync"))(
  "the memory of a takeover does not grow with the data (L6)",
  { timeout: 300_000 },
  async ({ annotate }) => {
    const [usual, tenfold] = [await takeOver(1), await takeOver(10)];
    await annotate(`${usual} MiB, and ${tenfold} MiB for ten times the data`);
    expect(tenfold).toBeLessThan(usual + 20);
  },
);
