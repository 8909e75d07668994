import { existsSync } from "node:fs";
import { readFile, readlink, stat } from "node:fs/promises";
import { runCommand } from "@/agent/run-command";
import { waitUntil } from "@/agent/tasks/task-context";
import { requireNotOfCluster, requireNotOfSystem } from "@/features/cures/agent/guards";
import { planEdits } from "@/features/cures/agent/listen/configuration";
import { programs } from "@/features/cures/agent/listen/programs";
import { isLoopback, plainAddress } from "@/features/cures/agent/listen/syntax";
import { nothingToDo, type Plan } from "@/features/cures/agent/plan";
import { replaceFiles } from "@/features/cures/agent/replace-files";
import { idsOf, readUnit, systemctl, withDependants } from "@/features/cures/agent/units";
import type { CureOf, Program } from "@/features/cures/protocol";
import { phrase, problemError } from "@/protocol/phrase";
import { addressForm } from "@/protocol/subnet";

/** After its unit has started. */
const LISTENS_WITHIN_S = 90;

const ofProcess = (pid: string, name: string) => readFile(`/proc/${pid}/${name}`, "utf8").catch(() => "");

async function readListeners(port: number) {
  const { stdout } = await runCommand("ss", ["-Hlntp", "sport", "=", `:${port}`]);
  return [...stdout.matchAll(/^\S+\s+\d+\s+\d+\s+(\S+):\d+\s(.*)/gm)].map(([, address, users = ""]) => ({
    address: plainAddress(address),
    pids: [...(users.match(/(?<=pid=)\d+/g) ?? [])],
  }));
}

async function isListening({ port, address }: CureOf<"listen">): Promise<boolean> {
  const found = (await readListeners(port)).map((each) => each.address);
  if (address) return found.includes(addressForm(address));
  return found.includes("*") && found.every((each) => each === "*" || isLoopback(each));
}

/** The one service that has the port, and its main process. */
async function findService(port: number): Promise<{ unit: string; pid: string }> {
  const processes = [];
  for (const pid of new Set((await readListeners(port)).flatMap(({ pids }) => pids))) {
    const parent = /^PPid:\s*(\d+)/m.exec(await ofProcess(pid, "status"))?.[1];
    const unit = /^\d+:(?:name=systemd)?:.*\/system\.slice\/(?:[^/]+\.slice\/)*([^/]+\.service)$/m.exec(
      await ofProcess(pid, "cgroup"),
    )?.[1];
    // A worker may have ended meanwhile.
    if (parent) processes.push({ pid, parent, unit });
  }
  const pids = processes.map(({ pid }) => pid);
  const [main, other] = processes.filter(({ parent }) => !pids.includes(parent));
  if (!main?.unit || other) throw problemError({ code: "cures.no-service", params: { port } });
  if (main.unit === "pacemaker.service")
    throw problemError({
      code: "cures.of-cluster",
      params: { unit: (await ofProcess(main.pid, "comm")).trim() },
    });
  return { unit: main.unit, pid: main.pid };
}

async function findProgram({
  unit,
  pid,
}: {
  unit: string;
  pid: string;
}): Promise<{ program: Program; files: string[] }> {
  const name = (await ofProcess(pid, "comm")).trim();
  const program = (Object.keys(programs) as Program[]).find((each) => programs[each].names.test(name));
  // Redis overwrites its command line.
  const { stdout } = await systemctl("show", "--value", "--property=ExecStart", "--", unit);
  const commands = `${(await ofProcess(pid, "cmdline")).replaceAll("\0", " ")} ${stdout}`;
  const files = program
    ? programs[program].files(commands, await readlink(`/proc/${pid}/cwd`)).filter(existsSync)
    : [];
  // A program that was built from source, or has a root folder of its own, reads other files.
  const isPackaged = program === "tomcat" || /^\/usr\/(?!local\/)/.test(await readlink(`/proc/${pid}/exe`));
  const [its, ours] = await Promise.all([stat(`/proc/${pid}/root`), stat("/")]);
  if (!program || files.length === 0 || !isPackaged || its.dev !== ours.dev || its.ino !== ours.ino)
    throw problemError({ code: "cures.unknown-program", params: { unit } });
  return { program, files };
}

export async function planListen(cure: CureOf<"listen">): Promise<Plan> {
  const { port, address } = cure;
  if (await isListening(cure)) return nothingToDo;
  const service = await findService(port);
  const { unit } = service;
  const restarted = await withDependants([await readUnit(unit)]);
  requireNotOfSystem(restarted);
  await requireNotOfCluster(restarted);
  const { program, files } = await findProgram(service);
  const { edits, test, harms, ...shown } = await planEdits(program, files, port, address);
  return {
    ...shown,
    harms: [phrase("cures.restarts", { units: idsOf(restarted).join(", ") }), ...harms],
    apply(context) {
      const failed = () => problemError({ code: "cures.not-listening", params: { unit } });
      const isServing = async () => {
        if (!(await readUnit(unit)).isActive) throw failed();
        return isListening(cure);
      };
      const awaitServing = async () => void (await waitUntil(context, LISTENS_WITHIN_S, isServing, failed));
      return replaceFiles(edits, { test, restart: { unit, awaitServing } });
    },
  };
}
