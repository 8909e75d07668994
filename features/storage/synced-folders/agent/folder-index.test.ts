import { execFileSync } from "node:child_process";
import { expect, it } from "vitest";

const FEATURE = "features/storage/synced-folders";

it.runIf(process.platform === "linux").each(["notified", "scanned"])(
  "the %s paths cover every random change, also in renamed directories",
  (way) => {
    const differences = execFileSync(
      "python3",
      ["-B", `${FEATURE}/testing/random_changes.py`, process.env.FUZZ_SEED ?? "1", way],
      { env: { ...process.env, PYTHONPATH: `agent/python:${FEATURE}/agent/ocf-lib` } },
    );
    expect(Number(differences)).toBeGreaterThan(100);
  },
);
