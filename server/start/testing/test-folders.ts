import { randomUUID } from "node:crypto";
import { chmod, mkdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { beforeAll, onTestFinished } from "vitest";

const newPath = () => join(tmpdir(), `understudy-test-${randomUUID().slice(0, 8)}`);

/** Returns the function that removes the folder. */
async function create(folder: string) {
  await mkdir(folder);
  await chmod(folder, 0o711); // Postgres runs as another user and needs to enter it.
  return () => rm(folder, { recursive: true, force: true });
}

/** An empty folder that is removed after the running test. */
export async function testFolder(): Promise<string> {
  const folder = newPath();
  onTestFinished(await create(folder));
  return folder;
}

/** A folder that exists while the tests of this file or `describe` run. */
export function suiteFolder(): string {
  const folder = newPath();
  beforeAll(() => create(folder));
  return folder;
}
