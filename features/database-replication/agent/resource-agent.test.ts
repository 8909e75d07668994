import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { it } from "vitest";

const FEATURE = "features/database-replication";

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
  ["commits do not wait for a replaced server", "replaced_server"],
  [
    "a former primary whose peer is gone waits for every node, because any may be its heir (L3)",
    "unknown_successor",
  ],
  ["maintenance of both nodes withdraws the grant and ends the waiting", "maintenance alpha bravo"],
  ["so does maintenance of the primary alone", "maintenance alpha"],
  ["so does maintenance of the standby alone", "maintenance bravo"],
])("%s", { timeout: 60_000 }, async (_sentence, scenario) => {
  const env = { ...process.env, PYTHONPATH: `${FEATURE}/agent/ocf-lib` };
  const program = ["-B", `${FEATURE}/testing/simulated_nodes.py`, ...scenario.split(" ")];
  await promisify(execFile)("python3", program, { env });
});
