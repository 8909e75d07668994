import { mkdir, readFile, realpath } from "node:fs/promises";
import { isIP } from "node:net";
import { dirname } from "node:path";
import { whileLocked } from "@/agent/while-locked";
import { writeAtomically } from "@/agent/write-atomically";
import { ifMissing } from "@/common/if-missing";

const ROOT_KEYS = "/root/.ssh/authorized_keys";
const OWN_LINE =
  /^restrict,(?:from="([^"]*)",)?command="([^"]*)" ((?:ssh-ed25519|ecdsa-sha2-nistp\d+) \S+)(?: understudy-([0-9a-f-]{36}))?$/i;
/** Older agents wrote a folder's lines without a comment. */
const FOLDER_COMMAND = /^\/usr\/lib\/ocf\/resource\.d\/understudy\/synced-folder serve ([0-9a-f-]{36})$/i;

/** A key may run one command, from these addresses. */
export interface Grant {
  publicKey: string;
  command: string;
  addresses: readonly string[];
}

export function lineOf({ publicKey, command, addresses }: Grant): string {
  if (
    addresses.length === 0 ||
    !addresses.every((each) => isIP(each.replace(/\/\d+$/, ""))) ||
    /["\\\n]/.test(command + publicKey)
  )
    throw new Error(`A key cannot be limited to ${command} from ${addresses.join(", ") || "no address"}.`);
  return `restrict,from="${addresses.join(",")}",command="${command}" ${publicKey}`;
}

interface OwnLine {
  owner: string;
  command: string;
  /** Missing: an older agent wrote the line without addresses. */
  from: string | undefined;
}

/** null: a foreign line. */
function parseLine(line: string): OwnLine | null {
  const [, from, command = "", , mark] = OWN_LINE.exec(line) ?? [];
  const owner = mark ?? FOLDER_COMMAND.exec(command)?.[1];
  return owner ? { owner, command, from } : null;
}

/** Latin-1 keeps the bytes of foreign lines in any encoding. */
const readText = (file: string): Promise<string> => readFile(file, "latin1").catch(ifMissing(""));

/** The folders and links that have keys here, each with its command. */
export const readOwners = async (file = ROOT_KEYS): Promise<OwnLine[]> =>
  (await readText(file)).split("\n").flatMap((line) => parseLine(line) ?? []);

/** Replaces the keys of `owner`, the id of a folder or link. All other lines stay as they are. */
export const authorize = (owner: string, grants: readonly Grant[], file = ROOT_KEYS): Promise<void> =>
  whileLocked("@authorized-keys", async () => {
    const own = grants.map((grant) => `${lineOf(grant)} understudy-${owner}`);
    const text = await readText(file);
    const lines = text.split("\n");
    const others = lines.filter((line) => parseLine(line)?.owner !== owner);
    const present = lines.filter((line) => parseLine(line)?.owner === owner);
    if (present.join("\n") === own.join("\n")) return;
    await mkdir(dirname(file), { recursive: true, mode: 0o700 });
    await writeAtomically(
      await realpath(file).catch(ifMissing(file)),
      Buffer.from([...own, ...others].join("\n"), "latin1"),
      0o600,
    );
  });
