import { copyFile, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeEach, expect, it } from "vitest";
import { parseAgentMetadata } from "@/agent/pacemaker/agent-metadata";
import { runCommand } from "@/agent/run-command";
import { temporaryFolder } from "@/agent/testing/files";
import { DELAY_WRAPPER } from "@/protocol/head-start";

/** Notes its input, and answers a query of the status as its parameter `answer` says. */
const realAgent = String.raw`#!/usr/bin/perl
my $input = do { local $/; <STDIN> };
my %given = $input =~ /^(\w+)=(.*)$/mg;
open(my $log, '>', "$0.$given{action}"); print $log $input; close($log);
exit 5 if $given{action} ne 'status';
sleep 600 if $given{answer} eq 'never';
print "Status: $given{answer}\n" unless $given{answer} eq 'error';
exit($given{answer} eq 'ON' ? 0 : 2);
`;

let folder = "";
beforeEach(async () => {
  folder = temporaryFolder();
  await copyFile(new URL(`../package/${DELAY_WRAPPER}`, import.meta.url), join(folder, DELAY_WRAPPER));
  await writeFile(join(folder, "fence_real"), realAgent, { mode: 0o755 });
});

/** Longer than the command may take: a call that ends has not waited. */
const ENDLESS = "alpha:99999ms";
const usual = {
  understudy_agent: "fence_real",
  understudy_delay: ENDLESS,
  action: "reboot",
  nodename: "alpha",
};

function fence(given: Record<string, string>) {
  const lines = Object.entries({ ...usual, ...given }).map(([name, value]) => `${name}=${value}\n`);
  return runCommand(join(folder, DELAY_WRAPPER), [], {
    input: lines.join(""),
    accept: "any",
    timeoutMs: 20_000,
  });
}

it("passes all other parameters to the real agent, and its exit code back", async () => {
  const { exitCode } = await fence({ nodename: "bravo", password: "a=b c" });
  expect(exitCode).toBe(5);
  const input = await readFile(join(folder, "fence_real.reboot"), "utf8");
  expect(input).toBe("action=reboot\nnodename=bravo\npassword=a=b c\n");
});

it("reports a node that is already off as fenced at once, and switches it on afterwards", async () => {
  expect((await fence({ answer: "OFF", plug: "1" })).exitCode).toBe(0);
  const switchedOn = () => readFile(join(folder, "fence_real.on"), "utf8").catch(() => "");
  await expect.poll(switchedOn, { timeout: 20_000 }).toBe("action=on\nnodename=alpha\nanswer=OFF\nplug=1\n");
});

it.each([
  ["switching on", { action: "on" }],
  ["the device's monitor", { action: "monitor" }],
])("does not delay %s", async (_, given) => {
  expect((await fence(given)).exitCode).toBe(5);
});

it.each([
  ["the node is on", { answer: "ON" }],
  ["the query fails with the exit code of off", { answer: "error" }],
  ["the query hangs", { answer: "never" }],
  ["only one of several plugs may be off", { answer: "OFF", action: "off" }],
  ["the node's name has another case", { answer: "ON", nodename: "Alpha" }],
])("waits for the whole delay if %s", async (_, given) => {
  const began = performance.now();
  expect((await fence({ ...given, understudy_delay: "alpha:400ms" })).exitCode).toBe(5);
  expect(performance.now() - began).toBeGreaterThanOrEqual(400);
});

it.each(["../bin/true", DELAY_WRAPPER, ""])("refuses to run %j as the real agent", async (agent) => {
  const { exitCode, stderr } = await fence({ understudy_agent: agent });
  expect([exitCode, stderr]).toEqual([1, expect.stringContaining("must name a fence agent")]);
});

it("tells Pacemaker that it reboots, and takes a plug", async () => {
  const { actions, parameters } = parseAgentMetadata(
    DELAY_WRAPPER,
    (await fence({ action: "metadata" })).stdout,
  );
  expect(actions.map(({ name }) => name)).toContain("reboot");
  expect(parameters.map(({ name }) => name)).toContain("plug");
});
