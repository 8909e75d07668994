import { execFileSync } from "node:child_process";
import { beforeEach, expect, it } from "vitest";
import { temporaryFolder } from "@/agent/testing/files";
import { type Baseline, hasChanged, mirror } from "@/features/service-protection/agent/mirror";

let top: string;
const shell = (script: string) => execFileSync("sh", ["-ec", script], { cwd: top, encoding: "utf8" });
const pass = (baseline: Baseline | null) => mirror(`${top}/from`, `${top}/to`, { baseline, isLast: true });

beforeEach(() => {
  top = temporaryFolder();
  shell("mkdir from");
});

async function copyTwice(before: string, change: string, laterMs = 0): Promise<void> {
  shell(`cd from; ${before}`);
  const baseline = await pass(null);
  shell(`cd from; ${change}`);
  await pass({ ...baseline, began: baseline.began + laterMs });
}

it.each([
  ["a change that keeps size and time", "echo a >f; touch -d @5 f", "echo b >f; touch -d @5 f"],
  [
    "the same under a GBK name",
    `echo a >$(printf '\\271\\244'); touch -d @5 *`,
    "echo b | tee *; touch -d @5 *",
  ],
  ["a broken hard link", "echo a >f; ln f g", "rm g; echo b >g"],
  ["deleted, shortened and retyped files", "seq 9999 | tee f g >h", "rm f h; mkdir h; echo a | tee g h/i"],
])("the last pass copies %s", async (_, before, change) => {
  await copyTwice(before, change);
  expect(shell("diff -r from to || true")).toBe("");
});

it("the last pass does not follow a link of the earlier copy", async () => {
  shell("mkdir outside; touch -d @77 outside/f");
  await copyTwice("ln -s ../outside d", "rm d; mkdir d; echo a >d/f");
  expect(shell("stat -c '%Y %s' outside/f; cat to/d/f")).toBe("77 0\na\n");
});

it("a copy of unknown age is compared by content", async () => {
  shell("mkdir to; echo a >from/f; echo b >to/f; touch -d @5 */f");
  await pass(null);
  expect(shell("cat to/f")).toBe("a\n");
});

it("the last pass fails if its source is gone", async () => {
  await expect(copyTwice("echo a >f", "mv ../from ../gone")).rejects.toThrow("find");
  expect(shell("cat to/f")).toBe("a\n");
});

it("the last pass copies old files whose folders were swapped", async () => {
  await copyTwice(
    "mkdir a b; echo a >a/f; echo b >b/f; ln a/f g; touch -d @5 */f",
    "mv a c; mv b a; mv c b",
    60_000,
  );
  expect(shell("cat to/a/f to/b/f to/g")).toBe("b\na\na\n");
});

it("a write after the start of a pass is noticed", async () => {
  expect([await hasChanged(top, Date.now() - 60_000), await hasChanged(top, Date.now() + 1)]).toEqual([
    true,
    false,
  ]);
});
