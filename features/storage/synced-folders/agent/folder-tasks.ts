import { mkdir } from "node:fs/promises";
import { dirname } from "node:path";
import { outrankAbsentNodes } from "@/agent/pacemaker/cib";
import type { Executor } from "@/agent/tasks/task-context";
import { writeAtomically } from "@/agent/write-atomically";
import { checkFolder } from "@/features/storage/synced-folders/agent/check-folder";
import { changePlacement } from "@/features/storage/synced-folders/agent/cib-folders";
import { forget, makeFolderKey, setPeers } from "@/features/storage/synced-folders/agent/folder-keys";
import { placesOf, RECORDS } from "@/features/storage/synced-folders/agent/places";
import { safetyExecutors } from "@/features/storage/synced-folders/agent/safety-tasks";
import {
  bucketDigests,
  bucketOf,
  entriesOf,
  walk,
  walkWatched,
} from "@/features/storage/synced-folders/agent/tree";
import {
  readPeers,
  readPeersIfAny,
  reasonOf,
  testConnection,
} from "@/features/storage/synced-folders/agent/unison";
import {
  firstPlacement,
  withChosen,
  withoutNode,
} from "@/features/storage/synced-folders/model/placement-changes";
import type { folderTasks } from "@/features/storage/synced-folders/protocol";
import { SAFETY_DEFAULTS } from "@/features/storage/synced-folders/protocol-safety";
import { problemError } from "@/protocol/phrase";

export const folderExecutors: { [Type in keyof typeof folderTasks]: Executor<Type> } = {
  ...safetyExecutors,
  "folder.check": checkFolder,
  "folder.check-watched": async ({ path }) => ({ exists: (await walkWatched(path)).length > 0 }),
  async "folder.make-key"({ id }) {
    const peers = (await readPeersIfAny(id)) ?? [];
    return {
      publicKey: await makeFolderKey(id),
      peers: peers.map(({ node, hostKey, publicKey }) => ({ node, hostKey, publicKey })),
    };
  },
  async "folder.authorize"({ id, peers, serial }) {
    if (serial !== undefined) await writeAtomically(placesOf(id).keysSerial, String(serial), 0o600);
    await setPeers(id, peers);
    return {};
  },
  async "folder.place"({ id, change }) {
    await changePlacement(id, (before) => {
      if (change?.do === "begin") return before ?? firstPlacement(change.node, change.peers, false);
      return before && change
        ? { choose: withChosen, forget: withoutNode }[change.do](before, change.node)
        : before;
    });
    if (change?.do === "choose") await outrankAbsentNodes();
    return {};
  },
  async "folder.connect"({ id, settings }) {
    for (const {
      node,
      addresses: [address = ""],
    } of await readPeers(id)) {
      // The folder need not exist yet.
      const output = await testConnection({
        id,
        settings: { ...SAFETY_DEFAULTS, ...settings, directory: RECORDS },
        node,
        address,
        isLasting: false,
      });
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
    const found = await walk(tree);
    const entries = await entriesOf(found, tree.owners);
    // Unison copies the times of files only.
    const changedAt = found.reduce(
      (latest, { stats }) => Math.max(latest, stats.isFile() ? Math.floor(stats.mtimeMs) : 0),
      0,
    );
    return { count: entries.length, buckets: bucketDigests(entries), changedAt };
  },
  async "folder.list"({ buckets, ...tree }) {
    const found = (await walk(tree)).filter(({ path }) => buckets.includes(bucketOf(path)));
    return { entries: await entriesOf(found, tree.owners) };
  },
};
