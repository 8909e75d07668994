import { expect, test, vi } from "vitest";
import { CorosyncReader, quorumOf } from "@/agent/corosync/corosync-reader";
import { temporaryFolder, writeScripts } from "@/agent/testing/files";

const line = {
  stats: { "stats.knet.node2.link0.connected": 1 },
  keys: { "runtime.members.1.status": "joined" },
  quorum: [1, 1, 1, 2, 2, 2, 1, 3, 0],
};

/** A program that writes one line, then waits for the end of its input. */
function program(said: object): string {
  const folder = temporaryFolder();
  writeScripts(folder, { reader: `printf '%s\\n' '${JSON.stringify(said)}'\nexec cat` });
  return `${folder}/reader`;
}

test("what it writes is what Corosync says now, until it has been silent for a while", async () => {
  const [changed, hear] = [vi.fn(), vi.fn()];
  const reader = new CorosyncReader(program(line), changed, hear);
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
  const reader = new CorosyncReader(program({ stopped: true }), vi.fn(), vi.fn());
  await vi.waitFor(() => expect(reader.now()).toBe("stopped"), 10_000);
  reader.close();
});

test("where it cannot run, nothing is known by it", async () => {
  const reader = new CorosyncReader("/nonexistent/reader", vi.fn(), vi.fn());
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
