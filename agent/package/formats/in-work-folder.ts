import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

export async function inWorkFolder<T>(build: (work: string) => Promise<T>): Promise<T> {
  const work = await mkdtemp(join(tmpdir(), "understudy-package-"));
  return build(work).finally(() => rm(work, { recursive: true, force: true }));
}
