import { createHash } from "node:crypto";
import { readdir, readFile, realpath } from "node:fs/promises";
import os from "node:os";
import { basename } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { writeAtomically } from "@/agent/write-atomically";
import { encrypt, stopEncrypting } from "@/features/storage/replicated-disks/agent/encryption";
import { MADE_HERE } from "@/features/storage/replicated-disks/compiler/drbd-file";
import {
  deviceIn,
  keyIn,
  layoutIn,
  secretIn,
  settingsIn,
} from "@/features/storage/replicated-disks/compiler/edit-drbd-file";
import { FENCE_PEER_FILE, fencePeerScript } from "@/features/storage/replicated-disks/compiler/fence-peer";
import { ipsecOf } from "@/features/storage/replicated-disks/compiler/ipsec-files";
import { peerSecretSchema } from "@/features/storage/replicated-disks/protocol-new-disk";
import type { CopySetup } from "@/features/storage/replicated-disks/protocol-upkeep";
import { problemError } from "@/protocol/phrase";

const SECTOR_BYTES = 512;

const FOLDER = "/etc/drbd.d";

export const fileOf = (drbd: string): string => `${FOLDER}/${drbd}.res`;

/** DRBD's names of the disks that the console created. */
export async function ownDisks(): Promise<string[]> {
  const own: string[] = [];
  for (const file of await readdir(FOLDER).catch(() => [])) {
    const drbd = basename(file, ".res");
    if (file.endsWith(".res") && (await readOwnFile(drbd)) !== null) own.push(drbd);
  }
  return own;
}

export const writeHandler = (): Promise<void> => writeAtomically(FENCE_PEER_FILE, fencePeerScript, 0o755);

/** DRBD's configuration of a disk. null: the console did not create the disk. */
export async function readOwnFile(drbd: string): Promise<string | null> {
  const text = await readFile(fileOf(drbd), "utf8").catch(() => "");
  return text.startsWith(MADE_HERE) ? text : null;
}

/** @throws ProblemError `disk.made-by-others` */
export async function requireOwnFile(drbd: string): Promise<string> {
  const text = await readOwnFile(drbd);
  if (text === null) throw problemError({ code: "disk.made-by-others", params: { drbd } });
  return text;
}

export async function writeOwnFile(drbd: string, text: string): Promise<void> {
  const former = (await readOwnFile(drbd)) ?? "";
  // The file never claims an encryption that is missing, and always tells what is left to remove.
  if (keyIn(text) === null) await stopEncrypting(drbd, former);
  else if (!isDeepStrictEqual(ipsecOf(former, os.hostname()), ipsecOf(text, os.hostname())))
    await encrypt(drbd, text).catch(async (thrown) => {
      await (keyIn(former) === null ? stopEncrypting(drbd, text) : encrypt(drbd, former));
      throw thrown;
    });
  await writeAtomically(fileOf(drbd), text, 0o600);
}

export async function setupIn(file: string): Promise<CopySetup> {
  const device = deviceIn(file, os.hostname()) ?? "";
  return {
    device,
    deviceBytes: await bytesOf(device),
    settings: settingsIn(file),
    secretId: idOf(secretIn(file), keyIn(file)),
    address: layoutIn(file)?.copies.find(({ hostname }) => hostname === os.hostname())?.address,
    isEncrypted: keyIn(file) !== null,
  };
}

/** A secret that a person chose could be guessed from its hash. */
function idOf(secret: string | null, key: string | null): string | null {
  if (secret === null) return null;
  return peerSecretSchema.safeParse(secret).success
    ? createHash("sha256")
        .update(secret + (key ?? ""))
        .digest("hex")
        .slice(0, 8)
    : "custom";
}

/** Does not open the device, which may hang. null: it is missing. */
export async function bytesOf(device: string): Promise<number | null> {
  try {
    const name = basename(await realpath(device));
    return Number(await readFile(`/sys/class/block/${name}/size`, "utf8")) * SECTOR_BYTES;
  } catch {
    return null;
  }
}
