import { chmod, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { CorosyncReader, quorumOf } from "@/agent/corosync/corosync-reader";

let folder: string;
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), "corosync-reader-"));
});
afterEach(() => rm(folder, { recursive: true }));

const line = {
  stats: { "stats.knet.node2.link0.connected": 1 },
  keys: { "runtime.members.1.status": "joined" },
  quorum: [1, 1, 1, 2, 2, 2, 1, 3, 0],
};

/** A program that writes one line, then waits for the end of its input. */
async function program(text: string): Promise<string> {
  const path = join(folder, "reader");
  await writeFile(path, `#!/bin/sh\nprintf '%s\\n' '${text}'\nexec cat\n`);
  await chmod(path, 0o755);
  return path;
}

test("what it writes is what Corosync says now, until it has been silent for a while", async () => {
  const [changed, hear] = [vi.fn(), vi.fn()];
  const reader = new CorosyncReader(await program(JSON.stringify(line)), changed, hear);
  await vi.waitFor(() => expect(reader.now()).not.toBeNull(), 10_000);
  expect(changed).toHaveBeenCalledTimes(1);
  expect(hear).toHaveBeenCalledWith(new Map([["stats.knet.node2.link0.connected", "1"]]));
  expect(reader.now()).toMatchObject({
    keys: new Map([["runtime.members.1.status", "joined"]]),
    quorum: { quorate: true, expectedVotes: 2, totalVotes: 2, needed: 1 },
  });
  await vi.waitFor(() => expect(reader.now()).toBeNull(), 10_000);
  reader.close();
});

test("a Corosync that does not run is known to be stopped", async () => {
  const reader = new CorosyncReader(await program(JSON.stringify({ stopped: true })), vi.fn(), vi.fn());
  await vi.waitFor(() => expect(reader.now()).toBe("stopped"), 10_000);
  reader.close();
});

test("where it cannot run, nothing is known by it", async () => {
  const reader = new CorosyncReader(join(folder, "none"), vi.fn(), vi.fn());
  expect(reader.now()).toBeNull();
  reader.close();
});

test("a witness is read from the flags: registered, alive, casting its vote", () => {
  expect(quorumOf([1, 1, 1, 3, 3, 3, 2, 2, 0]).device).toBeNull();
  expect(quorumOf([1, 1, 1, 3, 3, 3, 2, 2 + 64 + 128 + 256, 1]).device).toEqual({
    alive: true,
    casts: true,
    votes: 1,
  });
  expect(quorumOf([1, 1, 1, 3, 3, 2, 2, 2 + 64, 1]).device).toEqual({ alive: false, casts: false, votes: 1 });
});
