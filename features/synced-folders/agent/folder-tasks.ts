import { existsSync } from "node:fs";
import { mkdir, readdir, readFile, realpath, rm } from "node:fs/promises";
import { basename, dirname } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { runCommand } from "@/agent/run-command";
import type { Executor } from "@/agent/tasks/task-context";
import { writeAtomically } from "@/agent/write-atomically";
import { checkFolder } from "@/features/synced-folders/agent/check-folder";
import { ifMissing, placesOf, RECORDS } from "@/features/synced-folders/agent/places";
import { bucketDigests, bucketOf, entriesOf, walk, walkWatched } from "@/features/synced-folders/agent/tree";
import { readPeers, reasonOf, runUnison } from "@/features/synced-folders/agent/unison";
import type { folderTasks, Peer } from "@/features/synced-folders/protocol";
import { problemError } from "@/protocol/phrase";

const AUTHORIZED_KEYS = "/root/.ssh/authorized_keys";

export const folderExecutors: { [Type in keyof typeof folderTasks]: Executor<Type> } = {
  "folder.check": checkFolder,
  "folder.check-watched": async ({ path }) => ({ exists: (await walkWatched(path)).length > 0 }),
  async "folder.make-key"({ id }) {
    const { records, key } = placesOf(id);
    await mkdir(records, { recursive: true, mode: 0o700 });
    if (!existsSync(key))
      await runCommand("ssh-keygen", ["-q", "-t", "ed25519", "-N", "", "-C", "", "-f", key]);
    await runCommand("sync", [key, `${key}.pub`]);
    return { publicKey: (await readFile(`${key}.pub`, "utf8")).trim() };
  },
  async "folder.authorize"({ id, peers }) {
    const places = placesOf(id);
    const before = await readPeers(id).catch(ifMissing(null));
    await writeAtomically(
      places.knownHosts,
      peers.map(({ node, hostKey }) => `${node.toLowerCase()} ${hostKey}\n`).join(""),
      0o600,
    );
    await writeAtomically(places.peers, JSON.stringify(peers), 0o600);
    await authorize(id, peers);
    if (existsSync(places.runtime) && !isDeepStrictEqual(before, peers))
      await runCommand("systemctl", ["try-restart", "--no-block", basename(places.runtime)]);
    return {};
  },
  async "folder.connect"({ id, settings }) {
    for (const {
      node,
      addresses: [address = ""],
    } of await readPeers(id)) {
      // The folder need not exist yet.
      const output = await runUnison(
        { id, settings: { ...settings, directory: RECORDS }, node, address, isLasting: false },
        ["-testserver"],
      );
      if (output.exitCode !== 0)
        throw problemError({ code: "folder.no-connection", params: { node, reason: reasonOf(output) } });
    }
    await mkdir(dirname(settings.directory), { recursive: true });
    return {};
  },
  async "folder.forget"({ id }) {
    await forget(id);
    return {};
  },
  async "folder.digest"(tree) {
    const entries = await entriesOf(await walk(tree), tree.owners);
    return { count: entries.length, buckets: bucketDigests(entries) };
  },
  async "folder.list"({ buckets, ...tree }) {
    const found = (await walk(tree)).filter(({ path }) => buckets.includes(bucketOf(path)));
    return { entries: await entriesOf(found, tree.owners) };
  },
};

/** For a server that leaves its cluster. */
export async function forgetFolders(): Promise<void> {
  for (const id of await readdir(RECORDS).catch(ifMissing([]))) await forget(id);
}

async function forget(id: string): Promise<void> {
  await authorize(id, []);
  await rm(placesOf(id).records, { recursive: true, force: true });
}

/** Replaces the folder's keys, and leaves all other lines as they are. */
async function authorize(id: string, peers: Peer[]): Promise<void> {
  const command = `command="/usr/lib/ocf/resource.d/understudy/synced-folder serve ${id}"`;
  await mkdir(dirname(AUTHORIZED_KEYS), { recursive: true, mode: 0o700 });
  const file = await realpath(AUTHORIZED_KEYS).catch(ifMissing(AUTHORIZED_KEYS));
  const others = (await readFile(file, "utf8").catch(ifMissing("")))
    .split("\n")
    .filter((line) => !line.includes(command));
  const own = peers.map(
    ({ addresses, publicKey }) => `restrict,from="${addresses.join(",")}",${command} ${publicKey}`,
  );
  await writeAtomically(file, [...own, ...others].join("\n"), 0o600);
}
