import { spawn } from "node:child_process";
import { expect, it } from "vitest";
import { eventually } from "@/server/testing/console-under-test";

/** Takes a moment to end, as the console does. */
const program = `
  const { endOnSignals } = await import("./server/shut-down.ts");
  const { createLog } = await import("./server/log.ts");
  const pause = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
  endOnSignals([["part", async () => { await pause(2000); console.log("part ended"); }]], createLog("silent"));
  setInterval(() => {}, 1000);
  console.log("ready");`;

async function start(command = [process.execPath]) {
  const [first = "", ...args] = [...command, "--import", "tsx", "--input-type=module", "--eval", program];
  const child = spawn(first, args, {
    stdio: ["ignore", "pipe", "inherit"],
    env: { ...process.env, npm_lifecycle_event: "npx" },
  });
  let said = "";
  child.stdout?.on("data", (chunk) => (said += chunk));
  const ended = new Promise((resolve) => child.once("exit", resolve));
  await eventually("ready", () => said.includes("ready"), 30);
  return { child, said: () => said, ended };
}

it.each(["SIGTERM", "SIGINT", "SIGHUP"] as const)(
  "%s ends the console in order, also if each program that started it passes the signal on",
  async (signal) => {
    const { child, said, ended } = await start();
    for (let times = 0; times < 3; times++) child.kill(signal);
    expect(await ended).toBe(0);
    expect(said()).toContain("part ended");
  },
);

it("a second signal after a second ends it at once", async () => {
  const { child, said, ended } = await start();
  child.kill("SIGINT");
  const again = setInterval(() => child.kill("SIGINT"), 1200);
  expect(await ended).toBe(130);
  clearInterval(again);
  expect(said()).not.toContain("part ended");
});

it("the end of the shell in which npm started it ends the console", async () => {
  const shell = await start(["/bin/sh", "-c", '"$@"; true', "sh", process.execPath]);
  shell.child.kill("SIGTERM");
  await shell.ended;
  await eventually("the part's end", () => shell.said().includes("part ended"), 10);
});
