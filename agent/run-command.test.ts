import { execFileSync } from "node:child_process";
import { setImmediate } from "node:timers/promises";
import { expect, it } from "vitest";
import { runCommand } from "@/agent/run-command";

function hasEndedChild(): boolean {
  const children = execFileSync("ps", ["-o", "stat=", "--ppid", String(process.pid)], { encoding: "utf8" });
  return children.includes("Z");
}

it("a command keeps its whole output if the agent stalls past the deadline (L3)", async () => {
  // From here, timers run before pipes are read.
  await setImmediate();
  const output = runCommand("head", ["--bytes=70000", "/dev/zero"], { timeoutMs: 1 });
  const deadline = Date.now() + 10_000;
  while (!hasEndedChild()) expect(Date.now()).toBeLessThan(deadline);
  expect((await output).stdout.length).toBe(70_000);
});

it("a command that hangs is stopped", async () => {
  await expect(runCommand("sleep", ["600"], { timeoutMs: 50 })).rejects.toMatchObject({
    problem: { code: "command.timeout" },
  });
});

it("a descendant that holds the pipes does not hold the answer past the deadline", async () => {
  const { stdout } = await runCommand("sh", ["-c", "sleep 600 & echo $!"], { timeoutMs: 2000 });
  expect(stdout).toMatch(/^[1-9]\d*\n$/);
  process.kill(Number(stdout));
});
