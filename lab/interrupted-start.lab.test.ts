import { spawn } from "node:child_process";
import { once } from "node:events";
import { expect, it, onTestFinished } from "vitest";
import { attachLab } from "@/lab/existing-labs";
import { isAlive, processIdentity } from "@/lab/process-identity";
import { command } from "@/lab/run-command";
import { until } from "@/lab/stand/until";

it("removes the power switch of a lab whose start was killed just as the switch began to listen", async () => {
  const name = `interrupted-${process.pid}`;
  const up = ["lab/cli.ts", "up", "--name", name, "--servers", "1"];
  const starter = spawn(process.execPath, ["--import", "tsx", ...up], { stdio: "ignore" });
  onTestFinished(() => void starter.kill("SIGKILL"));
  const pid = await until("the switch is started", 800, () =>
    command(["pgrep", "--parent", String(starter.pid), "--full", "power-switch-process"]),
  );
  starter.kill("SIGSTOP");
  const powerSwitch = await processIdentity(Number(pid));
  expect(powerSwitch).not.toBeNull();
  const lab = await attachLab(name);
  await until("the switch listens", 60, () => fetch(lab.powerSwitch.url));
  starter.kill("SIGKILL");
  await once(starter, "exit");

  await lab.down();
  await until("the switch has ended", 10, async () => !(await isAlive(powerSwitch)));
}, 900_000); // the first run makes the hosts' Debian root
