import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { expect, it } from "vitest";

const FEATURE = "features/storage/synced-folders";

it("a conflict copy in the disk's reserve does not displace the files that were kept with it (L4)", async () => {
  const { stdout } = await promisify(execFile)("python3", ["-B", `${FEATURE}/testing/nearly_full_disk.py`], {
    env: { ...process.env, PYTHONPATH: `${FEATURE}/agent/ocf-lib:agent/python` },
  });
  expect(stdout.trim()).toBe("kept/small conflicts/large");
});
