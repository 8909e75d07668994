import { mkdir, rm, rmdir } from "node:fs/promises";
import { dirname } from "node:path";
import { runCommand } from "@/agent/run-command";
import { writeAtomically } from "@/agent/write-atomically";

/** Starts the containers with a restart policy at boot. */
export const PODMAN_BOOT_UNIT = "podman-restart.service";
const DROP_IN = `/etc/systemd/system/${PODMAN_BOOT_UNIT}.d/zz-understudy.conf`;

/** After `^`, matches every text but these. Podman's filters have neither negation nor lookahead. */
export function allBut(texts: readonly string[]): string {
  // A hyphen is literal at the start of a class, where sorting puts it.
  const firsts = [...new Set(texts.flatMap((text) => text[0] ?? []))].sort();
  const longer = firsts.map(
    (first) => `[${first}]${allBut(texts.filter((text) => text[0] === first).map((text) => text.slice(1)))}`,
  );
  return `(${[...(texts.includes("") ? [] : ["$"]), firsts.length > 0 ? `[^${firsts.join("")}]` : ".", ...longer].join("|")})`;
}

/** The unit's commands as they are without our drop-in. */
async function readCommands(): Promise<string[]> {
  const { stdout } = await runCommand("systemctl", ["cat", PODMAN_BOOT_UNIT], {
    accept: "any",
    timeoutMs: 0,
  });
  const [others = ""] = stdout.replaceAll("\\\n", " ").split(`# ${DROP_IN}\n`);
  const lines: string[] = others.match(/^ExecStart=.*/gm) ?? [];
  return lines.slice(lines.lastIndexOf("ExecStart=") + 1);
}

/** Makes the start at boot skip exactly these containers. Podman 4 cannot change a restart policy. */
export async function skipAtBoot(skipped: Record<"name" | "id", string[]>): Promise<void> {
  const filters = Object.entries(skipped)
    .filter(([, texts]) => texts.length > 0)
    .map(([key, texts]) => ` --filter ${key}=^${allBut(texts).split("$").join("$$")}`)
    .join("");
  const commands = filters ? await readCommands() : [];
  if (commands.length > 0) {
    const filtered = commands.map((line) => (/podman .*\bstart --all/.test(line) ? line + filters : line));
    const comment = `# Skips containers whose data a cluster has: ${Object.values(skipped).flat().join(" ")}`;
    await mkdir(dirname(DROP_IN), { recursive: true });
    await writeAtomically(DROP_IN, [comment, "[Service]", "ExecStart=", ...filtered, ""].join("\n"), 0o644);
  } else {
    await rm(DROP_IN, { force: true });
    // The folder may have other drop-ins.
    await rmdir(dirname(DROP_IN)).catch(() => {});
  }
  await runCommand("systemctl", ["daemon-reload"], { timeoutMs: 0 });
}
