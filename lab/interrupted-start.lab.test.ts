import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdir, rm } from "node:fs/promises";
import { expect, it, onTestFinished } from "vitest";
import { attachLab } from "@/lab/existing-labs";
import { folderOf, readRecord } from "@/lab/lab-record";
import { isAlive, processIdentity } from "@/lab/process-identity";
import { remainsOf } from "@/lab/remains";
import { command } from "@/lab/run-command";
import { until } from "@/lab/stand/until";
import { startSwitchProcess } from "@/lab/start-power-switch";

it("removes the power switch of a lab whose start was killed just as the switch began to listen", async () => {
  const name = `interrupted-${process.pid}`;
  const up = ["lab/cli.ts", "up", "--name", name, "--servers", "1"];
  const starter = spawn(process.execPath, ["--import", "tsx", ...up], { stdio: "ignore" });
  onTestFinished(async () => {
    starter.kill("SIGKILL");
    if (await readRecord(name)) await (await attachLab(name)).down();
  });
  const pid = await until("the switch is started", 800, () =>
    command(["pgrep", "--parent", String(starter.pid), "--full", "power-switch-process"]),
  );
  starter.kill("SIGSTOP");
  const powerSwitch = await processIdentity(Number(pid));
  expect(powerSwitch).not.toBeNull();
  const lab = await attachLab(name);
  await until("the switch listens", 60, () =>
    fetch(lab.powerSwitch.url, { signal: AbortSignal.timeout(5000) }),
  );
  starter.kill("SIGKILL");
  await once(starter, "exit");

  await lab.down();
  await until("the switch has ended", 10, async () => !(await isAlive(powerSwitch)));
}, 900_000); // the first run makes the hosts' Debian root

it("says why a power switch did not start", async () => {
  const name = `unrecorded-${process.pid}`;
  await mkdir(folderOf(name), { recursive: true, mode: 0o711 });
  onTestFinished(() => rm(folderOf(name), { recursive: true, force: true }));
  await expect(startSwitchProcess(name, 0)).rejects.toThrow(`the lab ${name} was taken down`);
}, 60_000);

it("leaves no process and no lab of a test run that is killed", async () => {
  const name = `killed-${process.pid}`;
  const program = `
    import { spawn } from "node:child_process";
    import { cleanUpAfterThisProcess } from "@/lab/clean-up-after";
    import { openLab } from "@/lab/open-lab";
    await cleanUpAfterThisProcess();
    const { index } = await openLab({ name: "${name}", servers: 1 });
    console.log(index, spawn("sleep", ["900"], { detached: true }).pid);`;
  const run = spawn(process.execPath, ["--import", "tsx", "--input-type=module", "--eval", program]);
  onTestFinished(() => void run.kill("SIGKILL"));
  const [index = 0, pid = 0] = String(await once(run.stdout, "data"))
    .split(" ")
    .map(Number);
  const detached = await processIdentity(pid);
  expect([await isAlive(detached), (await remainsOf(index, name)).length > 0]).toEqual([true, true]);
  run.kill("SIGKILL");
  await until("the lab is gone", 60, async () => (await readRecord(name)) === null);
  expect(await isAlive(detached)).toBe(false);
  expect((await remainsOf(index, name)).filter((line) => line.includes(name))).toEqual([]);
}, 900_000);
