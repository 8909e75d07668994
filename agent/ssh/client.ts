import { existsSync } from "node:fs";
import { mkdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { runCommand } from "@/agent/run-command";
import { writeAtomically } from "@/agent/write-atomically";
import type { Destination } from "@/features/snapshots/protocol";

const FOLDER = "/etc/understudy/ssh";

/** Creates the key if it is missing. The private key never leaves this server. */
export async function publicKeyFor(id: string): Promise<string> {
  const file = join(FOLDER, id);
  if (!existsSync(file)) {
    await mkdir(FOLDER, { recursive: true, mode: 0o700 });
    await runCommand("ssh-keygen", ["-q", "-t", "ed25519", "-N", "", "-C", "", "-f", file]);
    await runCommand("sync", [file, `${file}.pub`, FOLDER]);
  }
  return (await readFile(`${file}.pub`, "utf8")).trim();
}

/** The value of rsync's `--rsh`, which rsync splits at spaces without a shell. */
export async function sshCommand(
  id: string,
  { host, port, hostKey }: Destination["servers"][number],
): Promise<string> {
  await publicKeyFor(id);
  const knownHosts = join(FOLDER, hostKey ? `${id}.${host}` : "known_hosts");
  if (hostKey) await writeAtomically(knownHosts, `* ${hostKey}\n`, 0o600);
  const options = {
    BatchMode: "yes",
    IdentitiesOnly: "yes",
    IdentityFile: join(FOLDER, id),
    UserKnownHostsFile: knownHosts,
    StrictHostKeyChecking: hostKey ? "yes" : "accept-new",
    Port: port,
    ConnectTimeout: 10,
    ServerAliveInterval: 20,
    LogLevel: "ERROR",
  };
  return ["ssh", ...Object.entries(options).map(([name, value]) => `-o${name}=${value}`)].join(" ");
}
