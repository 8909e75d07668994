import { existsSync } from "node:fs";
import { mkdir, readdir, readFile, rename, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import { paths } from "@/agent/paths";
import { runCommand } from "@/agent/run-command";
import { readKeyType } from "@/agent/ssh/key-type";
import { whileLocked } from "@/agent/while-locked";
import { ifMissing } from "@/common/if-missing";

/** Keys of exports and remote sites. A key's other files are named `KEY.…`. */
export const KEY_FOLDER = join(paths.configuration, "ssh");

/** Creates the key pair if it is missing or SSH now refuses it, and returns the public key. The private key never leaves this server. */
export const makeKey = (file: string): Promise<string> =>
  whileLocked("@ssh-keys", async () => {
    const type = await readKeyType();
    const present = await readFile(`${file}.pub`, "utf8").catch(ifMissing(""));
    if (type !== "ed25519" && present.startsWith("ssh-ed25519"))
      await rename(file, `${file}.ed25519`).catch(ifMissing(null));
    if (!existsSync(file)) {
      await mkdir(dirname(file), { recursive: true, mode: 0o700 });
      await runCommand("ssh-keygen", ["-q", "-t", type, "-N", "", "-C", "", "-f", file]);
      await runCommand("sync", [file, `${file}.pub`, dirname(file)]);
    }
    return (await readFile(`${file}.pub`, "utf8")).trim();
  });

/** Deletes the keys in `KEY_FOLDER` whose name matches, with their pinned host keys. */
export async function deleteKeys(matches: (name: string) => boolean): Promise<void> {
  for (const file of await readdir(KEY_FOLDER).catch(ifMissing([])))
    if (matches(file.replace(/\..*/, ""))) await rm(join(KEY_FOLDER, file), { force: true });
}

/** null: this server has no SSH server with a key of the type that it uses. */
export async function readHostKey(): Promise<string | null> {
  const file = `/etc/ssh/ssh_host_${await readKeyType()}_key.pub`;
  return /^\S+ \S+/.exec(await readFile(file, "utf8").catch(ifMissing("")))?.[0] ?? null;
}
