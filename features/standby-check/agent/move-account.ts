import { chmod, lchown, lstat } from "node:fs/promises";
import { runCommand } from "@/agent/run-command";
import { ifMissing } from "@/common/if-missing";
import type { CopyRecord, Move } from "@/features/standby-check/agent/copy-record";
import { isMovable, lookUp, SYSTEM_IDS } from "@/features/standby-check/agent/read-accounts";
import { CONTAINER_STORES } from "@/features/standby-check/model/layouts";
import type { AccountKind, AccountWork } from "@/features/standby-check/protocol-tasks";
import { problemError } from "@/protocol/phrase";

/** Where system packages keep files. Each may be a file system of its own. */
const SYSTEM_FOLDERS = ["/etc", "/usr", "/run", "/dev/shm", "/var", "/var/lib", "/var/log", "/var/spool"];
const SET_ID_BITS = 0o6000;

/** Gives a system account a free id. */
export async function moveAccount(
  { kind, name, id }: AccountWork["moves"][number],
  reserved: readonly (number | null)[],
  record: CopyRecord,
): Promise<void> {
  if ((await lookUp(kind, [name]))[0]?.id !== id) return;
  const range = Array.from(
    { length: SYSTEM_IDS.last - SYSTEM_IDS.first },
    (_, index) => SYSTEM_IDS.last - index,
  );
  const taken = new Set([...reserved, ...(await lookUp(kind, range)).map((each) => each.id)]);
  const free = range.find((each) => !taken.has(each));
  if (free === undefined || !(await isMovable(kind, name, id)))
    throw problemError({ code: "standby.account-busy", params: { name } });
  const files: Move["files"] = [];
  for (const path of await filesOf(kind, id)) {
    const stats = await lstat(path).catch(ifMissing(null));
    if (stats) files.push({ path, inode: stats.ino, mode: stats.mode });
  }
  await record.note({ move: { kind, name, ids: [id, free], files } });
  try {
    await runCommand(`${kind}mod`, [kind === "user" ? "--uid" : "--gid", String(free), name], {
      timeoutMs: 0,
    });
  } finally {
    await settleMove(record);
  }
}

/** Gives the files of an unfinished move the id that their account has now, the old or the new one. */
export async function settleMove(record: CopyRecord): Promise<void> {
  const { move } = record.changes;
  if (!move) return;
  const [account] = await lookUp(move.kind, [move.name]);
  if (account) await giveTo(account.id, move);
  // The owners must be on the disk before another account gets the old id.
  await runCommand("sync", ["--file-system", ...SYSTEM_FOLDERS], { timeoutMs: 0 });
  await record.note({ move: null });
}

async function filesOf(kind: AccountKind, id: number): Promise<string[]> {
  const skipped = CONTAINER_STORES.flatMap((folder) => ["-path", folder, "-prune", "-o"]);
  const args = [
    ...SYSTEM_FOLDERS,
    "-xdev",
    "-ignore_readdir_race",
    ...skipped,
    kind === "user" ? "-uid" : "-gid",
    String(id),
    "-print0",
  ];
  return (await runCommand("find", args, { timeoutMs: 0 })).stdout.split("\0").filter(Boolean);
}

async function giveTo(id: number, { kind, ids, files }: Move): Promise<void> {
  for (const { path, inode, mode } of files) {
    const stats = await lstat(path).catch(ifMissing(null));
    if (!stats || !ids.includes(kind === "user" ? stats.uid : stats.gid)) continue;
    await lchown(path, kind === "user" ? id : stats.uid, kind === "group" ? id : stats.gid);
    // The kernel clears them with every change of the owner.
    if (mode & SET_ID_BITS && stats.ino === inode && !stats.isSymbolicLink()) await chmod(path, mode);
  }
}
