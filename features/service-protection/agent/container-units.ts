import { holdName, restorePolicy, writeHold } from "@/agent/containers/holds";
import { hasRestartPolicy, readContainer } from "@/agent/containers/inspect";
import { PODMAN_BOOT_UNIT } from "@/agent/containers/podman-boot";
import { runCommand } from "@/agent/run-command";
import { poll } from "@/common/poll";
import { MINUTE_MS } from "@/common/time-units";
import { allowedStopSeconds } from "@/features/service-protection/model/timeouts";
import type { ProtectedService } from "@/features/service-protection/protocol";
import { type ContainerRef, containerOfUnit, unitOfContainer } from "@/protocol/container";
import { problemError } from "@/protocol/phrase";

const run = (program: string, ...args: string[]) => runCommand(program, args, { timeoutMs: 0 });

/** Those that have no unit of their own. */
export const containersOf = ({ units }: ProtectedService): ContainerRef[] =>
  units.flatMap((unit) => containerOfUnit(unit) ?? []);

const bootUnits = { docker: "docker.service", podman: PODMAN_BOOT_UNIT };

export const CONTAINER_START_SECONDS = 540;
const ENGINE_KILLS_WITHIN_S = 10;

/** How long its unit waits for the engine to stop it. */
export async function readStopSeconds(container: ContainerRef): Promise<number> {
  const found = await readContainer(container).catch(() => null);
  const own = Number(found?.Config.StopTimeout ?? 0);
  // A new node does not have it yet. Docker's -1 means no limit.
  return allowedStopSeconds(!found || own < 0 ? null : own + ENGINE_KILLS_WITHIN_S);
}

export const unitFileOf = (
  { engine, name }: ContainerRef,
  stopSeconds: number,
): string => `# Stop Protecting removes this unit.
[Unit]
Description=Container ${name}
Wants=${engine === "docker" ? bootUnits.docker : "network-online.target"}
After=network-online.target ${bootUnits[engine]}

[Service]
Type=notify
ExecStart=/usr/lib/ocf/lib/understudy/run-container ${engine} ${name}
ExecStopPost=-/usr/bin/timeout --signal=KILL 15 ${engine} stop -t 0 ${name}
KillMode=mixed
Delegate=yes
TasksMax=infinity
TimeoutStartSec=${CONTAINER_START_SECONDS}
TimeoutStopSec=${stopSeconds}

[Install]
WantedBy=multi-user.target
`;

/** It keeps running. After a crash, its unit starts it if the mode is still `own`. */
export async function takeFromEngine(container: ContainerRef): Promise<void> {
  await run("systemctl", "enable", "--no-reload", unitOfContainer(container));
  await holdName(container);
}

export async function stopContainer({ engine, name }: ContainerRef): Promise<void> {
  // Some versions of Podman refuse to stop a container that has not run since the boot.
  await run(engine, "stop", "--", name).catch(async (thrown) => {
    if ((await readContainer({ engine, name }))?.State.Running) throw thrown;
  });
}

/** Runs it without a unit, and with its restart policy. Can be repeated. */
export async function returnToEngine(container: ContainerRef): Promise<void> {
  const unit = unitOfContainer(container);
  await run("systemctl", "stop", unit);
  // Before the start, because it may exit until its database answers.
  await restorePolicy(container);
  try {
    // Podman may leave its processes in the caller's control group, which ends with this job.
    await run(
      "systemd-run",
      "--quiet",
      "--scope",
      "--collect",
      "--",
      container.engine,
      "start",
      container.name,
    );
  } finally {
    await writeHold(container, null);
    await run("systemctl", "disable", "--no-reload", unit);
  }
}

/** A standby's packages were installed with their units disabled. */
export async function enableEngine(container: ContainerRef): Promise<void> {
  const found = await readContainer(container);
  if (found && hasRestartPolicy(found))
    await run("systemctl", "enable", "--no-reload", bootUnits[container.engine]);
}

/** An active unit proves nothing at first, because it restarts its container. */
export async function requireSettled(container: ContainerRef, settlesMs: number): Promise<void> {
  const hasSettled = async () => {
    const askedAt = Date.now();
    const state = (await readContainer(container))?.State;
    return state?.Running && askedAt - Date.parse(state.StartedAt) >= settlesMs;
  };
  if (!(await poll(hasSettled, { withinMs: MINUTE_MS, everyMs: 1000 })))
    throw problemError({ code: "protection.not-started", params: { unit: container.name } });
}
