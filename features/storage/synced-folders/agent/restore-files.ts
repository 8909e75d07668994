import { once } from "node:events";
import { existsSync } from "node:fs";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import { DISK_RETURNS_S } from "@/agent/disks/mounts";
import { startCommand } from "@/agent/run-command";
import { type Executor, waitUntil } from "@/agent/tasks/task-context";
import { causeOf } from "@/features/storage/synced-folders/agent/cause-of";
import { requireStoredFolder } from "@/features/storage/synced-folders/agent/cib-folders";
import {
  askPeer,
  lastLineOf,
  ownCommand,
  peerCommand,
  requestLine,
} from "@/features/storage/synced-folders/agent/node-requests";
import { placesOf } from "@/features/storage/synced-folders/agent/places";
import { type Route, readPeers } from "@/features/storage/synced-folders/agent/unison";
import type { Folder } from "@/features/storage/synced-folders/compiler/folders";
import { problemError } from "@/protocol/phrase";

const CHECK_EVERY_MS = 1000;

/** Runs on the active node, because rounds would revert a restore on a standby. */
export const restoreFiles: Executor<"folder.restore"> = async ({ id, from, keys }, context) => {
  const folder = await requireStoredFolder(id);
  const isActive = () => existsSync(placesOf(id).runtime);
  await waitUntil(
    context,
    DISK_RETURNS_S,
    async () => isActive(),
    () => problemError({ code: "folder.not-active", params: { path: folder.settings.directory } }),
  );
  const source =
    from === null ? ownCommand(folder, "send") : peerCommand(await routeTo(folder, from), "send");
  const [sender, receiver] = [startCommand(...source), startCommand(...ownCommand(folder, "receive"))];
  const ends = [sender, receiver].map(async (child) => {
    child.stdin.on("error", () => undefined); // Its exit code tells why it ended.
    const [said, [code]] = await Promise.all([text(child.stderr), once(child, "exit")]);
    if (child === receiver) sender.stdout.unpipe().resume();
    if (child === receiver && code !== 0) sender.kill();
    return { code, reason: code === 0 ? "" : lastLineOf(said) };
  });
  sender.stdin.end(requestLine(folder, { keys }));
  receiver.stdin.write(requestLine(folder, {}));
  sender.stdout.pipe(receiver.stdin);
  createInterface(receiver.stdout).on("line", (line) => {
    const [done = 0, total = null] = line.split(" ").map(Number);
    context.progress({ done, total });
  });
  // The receiver removes its partial file when its input ends.
  const watch = setInterval(() => (context.signal.aborted || !isActive()) && sender.kill(), CHECK_EVERY_MS);
  const [sent, received] = await Promise.all(ends).finally(() => clearInterval(watch));
  if (received?.code === 0) return {};
  context.signal.throwIfAborted();
  throw problemError({
    code: "folder.not-restored",
    params: { reason: sent?.reason || received?.reason || "" },
  });
};

async function routeTo(folder: Folder, node: string): Promise<Route> {
  let reason = "";
  for (const address of (await readPeers(folder.id)).find((each) => each.node === node)?.addresses ?? []) {
    const route = { ...folder, node, address, isLasting: false };
    try {
      await askPeer(route, "inspect");
      return route;
    } catch (thrown) {
      reason = causeOf(thrown);
    }
  }
  throw problemError({ code: "folder.no-connection", params: { node, reason } });
}
