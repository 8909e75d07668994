import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { expect, it } from "vitest";

const FEATURE = "features/database-replication";
const python = (program: string, ...args: string[]) =>
  promisify(execFile)("python3", ["-B", `${FEATURE}/testing/${program}`, ...args], {
    env: { ...process.env, PYTHONPATH: `${FEATURE}/agent/ocf-lib:agent/python` },
  });

it.each([
  [
    "after an eviction the last primary returns from a power cut, and slots keep their numbers",
    "power_cut_after_eviction",
  ],
  [
    "an eviction changes the password, also on a node that was off, and nothing announces it (L5)",
    "password_after_eviction",
  ],
  ["the password changes only when no older agent is left", "password_with_old_agent"],
  ["a standby is not promoted beside a primary", "second_primary"],
  ["a leaving node is read-only before its settings go, and its database is not started", "leaving_node"],
  ["a crashed MariaDB recovers before a deletion removes its binary logs", "crashed_mariadb release 1"],
  ["so it does before an eviction removes them", "crashed_mariadb retire 1"],
  ["a deletion waits for a long recovery, and then removes the logs", "crashed_mariadb release 2"],
  ["a MariaDB that does not recover leaves the cluster with its logs (L4)", "crashed_mariadb retire 9"],
  ["a MariaDB that was stopped in order is not started when it leaves", "crashed_mariadb retire 0"],
  ["erasing needs no recovery", "crashed_mariadb erase 9"],
  [
    "a standby that was only behind can be promoted if the primary dies in the rejoin",
    "lose_primary_in_rejoin behind follow promoted",
  ],
  ["so can a MariaDB that has diverged", "lose_primary_in_rejoin diverged follow promoted"],
  ["a half-copied node is promoted with its former data (L4)", "lose_primary_in_rejoin behind copy promoted"],
  ["so is a half-copied MariaDB that had diverged", "lose_primary_in_rejoin diverged copy promoted"],
  ["a rewound node that has not followed is not promoted", "lose_primary_in_rejoin rewound follow refused"],
  ["nor is the data that a failed rewind left", "lose_primary_in_rejoin broken copy refused"],
  ["nor is the database that a node had before its first copy", "lose_primary_in_rejoin first copy refused"],
  [
    "a copy that is killed while it renames the old folder does not delete it later (L4)",
    "killed_at_renaming",
  ],
  ["a crashed primary recovers only after its standby has taken over", "crashed_primary takes-over"],
  ["it recovers, and is not promoted, if that standby is lost first", "crashed_primary lost"],
  ["it recovers at once if no standby may take over", "crashed_primary ungranted"],
  ["commits do not wait for a replaced server", "replaced_server"],
  [
    "a former primary whose peer is gone waits for every node, because any may be its heir (L3)",
    "unknown_successor",
  ],
  ["maintenance of both nodes withdraws the grant and ends the waiting", "maintenance alpha bravo"],
  ["so does maintenance of the primary alone", "maintenance alpha"],
  ["so does maintenance of the standby alone", "maintenance bravo"],
])("%s", { timeout: 60_000 }, async (_sentence, scenario) => {
  await python("simulated_nodes.py", ...scenario.split(" "));
});

it("random crashes, restarts and late announcements never promote a node that lacks acknowledged writes", () =>
  python("grant_simulation.py", process.env.FUZZ_SEED ?? "1"));

it.each(["unconfirmed-withdrawal", "unchecked-waiting", "trusted-record"])(
  "the simulation finds the loss from the mistake %s",
  (mistake) =>
    expect(python("grant_simulation.py", "1", mistake)).rejects.toThrow(/lacks acknowledged writes/),
);

it("a primary whose last connection is taken only for a moment has not failed, in any language", async () => {
  expect((await python("refused_connections.py", "4")).stdout).toBe("answered\n");
});

it("a primary that keeps refusing while it has free connections has failed", () =>
  expect(python("refused_connections.py", "99")).rejects.toThrow(/commands.Failure: connection to server/));

it.each(["monitor", "stop"])("a %s fails if a read hangs, and not if a file is missing", async (action) => {
  await python("hanging_disk.py", "file", action);
  await expect(python("hanging_disk.py", "pipe", action)).rejects.toThrow("the disk has not answered");
});
