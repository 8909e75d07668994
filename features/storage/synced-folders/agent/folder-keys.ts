import { existsSync } from "node:fs";
import { mkdir, readdir, rm, writeFile } from "node:fs/promises";
import { basename } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { runCommand } from "@/agent/run-command";
import { authorize, readOwners } from "@/agent/ssh/authorized-keys";
import { makeKey } from "@/agent/ssh/keys";
import { writeAtomically } from "@/agent/write-atomically";
import { ifMissing } from "@/common/if-missing";
import { placesOf, RECORDS } from "@/features/storage/synced-folders/agent/places";
import { readPeersIfAny } from "@/features/storage/synced-folders/agent/unison";
import type { Peer } from "@/features/storage/synced-folders/protocol";
import { idSchema } from "@/protocol/names";

const SERVE = "/usr/lib/ocf/resource.d/understudy/synced-folder serve";

/** Returns the public key. */
export async function makeFolderKey(id: string): Promise<string> {
  const { key, settingUp } = placesOf(id);
  await mkdir(RECORDS, { recursive: true, mode: 0o700 });
  await writeFile(settingUp, "");
  return makeKey(key);
}

/** From now on this node accepts exactly these peers, and sends to them. */
export async function setPeers(id: string, peers: Peer[]): Promise<void> {
  const places = placesOf(id);
  await authorize(
    id,
    peers.map(({ addresses, publicKey }) => ({ addresses, publicKey, command: `${SERVE} ${id}` })),
  );
  if (isDeepStrictEqual(await readPeersIfAny(id), peers)) return;
  await writeAtomically(
    places.knownHosts,
    peers.map(({ node, hostKey }) => `${node.toLowerCase()} ${hostKey}\n`).join(""),
    0o600,
  );
  await writeAtomically(places.peers, JSON.stringify(peers), 0o600);
  await restartRounds(id);
}

/** Only on the active node. Pacemaker does not notice it. */
export async function restartRounds(id: string): Promise<void> {
  const { runtime } = placesOf(id);
  if (existsSync(runtime)) await runCommand("systemctl", ["try-restart", "--no-block", basename(runtime)]);
}

export async function forget(id: string): Promise<void> {
  await authorize(id, []);
  const { replacedByPeers, local, settingUp, records } = placesOf(id);
  // The records go first: a peer that is just connecting then leaves nothing behind.
  // It is retried because the last round may still make files.
  for (const path of [records, replacedByPeers, local, settingUp])
    await rm(path, { recursive: true, force: true, maxRetries: 10 });
}

/** Folders that have records or authorised keys on this node. */
export async function knownFolders(): Promise<string[]> {
  const entries = await readdir(RECORDS).catch(ifMissing<string[]>([]));
  const names = entries.map((name) => name.replace(/-(replaced|local|setting-up)$/, ""));
  const owners = (await readOwners()).flatMap(({ owner, command }) =>
    command.startsWith(SERVE) ? owner : [],
  );
  return [...new Set([...names, ...owners])].filter((name) => idSchema.safeParse(name).success);
}
