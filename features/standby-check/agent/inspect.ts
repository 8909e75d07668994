import { createHash, X509Certificate } from "node:crypto";
import { readPackageManager } from "@/agent/distribution/package-managers";
import type { Executor } from "@/agent/tasks/task-context";
import { inspectContainer } from "@/features/standby-check/agent/containers/inventory";
import { FileReader } from "@/features/standby-check/agent/file-reader";
import { readForeignPaths } from "@/features/standby-check/agent/foreign-paths";
import { readImage } from "@/features/standby-check/agent/images";
import { readAccounts } from "@/features/standby-check/agent/read-accounts";
import { readCertificates } from "@/features/standby-check/agent/read-certificates";
import { readListeners, readSpace } from "@/features/standby-check/agent/read-server";
import { hasTar } from "@/features/standby-check/agent/tar";
import { tlsOptions } from "@/features/standby-check/agent/tls-options";
import { readUnits } from "@/features/standby-check/agent/units";
import { WORK_FOLDERS } from "@/features/standby-check/model/compare-space";
import { selectFiles } from "@/features/standby-check/model/scope";
import type { Entry, Tree } from "@/features/standby-check/protocol-tasks";

/** The next inspection continues with the files that this one has not read. */
const READS_FOR_MS = 15_000;
/** In one answer, which has to stay within the limits of a message. */
const MOST_ENTRIES = 15_000;
const MOST_OWN_FILES = 200;

export const inspect: Executor<"standby.inspect"> = async ({ listed, ownWords, ...scope }, { signal }) => {
  const { needs } = scope;
  const foreign = await readForeignPaths(scope);
  const selection = selectFiles({ needs, except: [...scope.except, ...foreign.map(({ path }) => path)] });
  const reader = new FileReader(selection, ownWords, performance.now() + READS_FOR_MS);
  const parents = await reader.parents();
  const uids = new Set([...parents, ...needs.users].map(({ uid }) => uid));
  const gids = new Set([...parents, ...needs.groups].map(({ gid }) => gid));
  const trees: Tree[] = [];
  let room = MOST_ENTRIES;
  for (const root of selection.roots) {
    const tree = await summarise(reader.tree(root), listed.includes(root.path) ? room : 0, ({ uid, gid }) => {
      signal.throwIfAborted();
      uids.add(uid);
      gids.add(gid);
    });
    room -= tree.entries?.length ?? 0;
    trees.push({ path: root.path, ...tree });
  }
  const names = (list: { name: string }[]) => list.map(({ name }) => name);
  const certificates = needs.files.filter(
    ({ role, path }) => role === "certificate" && !selection.isLeftOut(path),
  );
  const manager = await readPackageManager();
  return {
    fingerprint: new X509Certificate((await tlsOptions()).cert).fingerprint256,
    packages:
      needs.packages.length > 0 ? Object.fromEntries(await manager.readVersions(names(needs.packages))) : {},
    ...(await readAccounts([...names(needs.users), ...uids], [...names(needs.groups), ...gids])),
    trees,
    hasTar: hasTar(),
    foreign,
    certificates: await readCertificates(
      certificates.map(({ path }) => path),
      ownWords,
    ),
    images: (await Promise.all(needs.images.map(readImage))).filter((image) => image !== null),
    ...(needs.containers && { containers: await Promise.all(needs.containers.map(inspectContainer)) }),
    units: await readUnits(needs.units),
    listeners: await readListeners(needs.ports.map(({ port }) => port)),
    space: await readSpace([...trees.map(({ path }) => path), ...WORK_FOLDERS]),
  };
};

async function summarise(
  found: AsyncIterable<Entry>,
  room: number,
  visit: (entry: Entry) => void,
): Promise<Omit<Tree, "path">> {
  const hash = createHash("sha256");
  const entries: Entry[] = [];
  const ownFiles: string[] = [];
  let [count, bytes, isRead] = [0, 0, true];
  for await (const entry of found) {
    visit(entry);
    if (entry.maskedDigest && ownFiles.length < MOST_OWN_FILES) ownFiles.push(entry.path);
    hash.update(JSON.stringify([entry.path, entry.kind, entry.digest, entry.mode, entry.user, entry.group]));
    bytes += entry.bytes;
    isRead &&= entry.digest !== "";
    if (++count <= room) entries.push(entry);
  }
  return {
    exists: count > 0,
    ownFiles,
    bytes,
    digest: isRead ? hash.digest("base64") : null,
    entries: isRead && count <= room ? entries : null,
  };
}
