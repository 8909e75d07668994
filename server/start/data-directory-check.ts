import { constants } from "node:fs";
import { access, mkdir, stat, statfs } from "node:fs/promises";
import { join } from "node:path";
import { databaseFolder } from "@/server/database/postgres-place";
import { POSTGRES_USER } from "@/server/database/postgres-user";
import { StartFault } from "@/server/start/start-fault";
import { findUser, userName } from "@/server/start/system-users";

/** Only their owner may read them. */
const keyFiles = [
  ...["session-key", "secrets-key", "audit-key", "audit-head"],
  ...["certificates", "certificates/authority.json", "certificates/console.json"],
];

/**
 * Creates the data directory if it is missing, and checks that this user can work with it and that nobody else can read its keys.
 * @throws StartFault
 */
export async function checkDataDirectory(dataDir: string): Promise<void> {
  await mkdir(dataDir, { recursive: true, mode: 0o711 }).catch((cause: NodeJS.ErrnoException) => {
    if (cause.code === "EEXIST") return;
    throw new StartFault(
      `The data directory ${dataDir} cannot be created (${reasonOf(cause)}). Create it for the user who runs the console, or set UNDERSTUDY_DATA to another directory.`,
      { cause },
    );
  });
  const found = await stat(dataDir);
  if (!found.isDirectory())
    throw new StartFault(`${dataDir} is not a directory. Set UNDERSTUDY_DATA to a directory.`);
  const me = process.getuid?.() ?? found.uid;
  // Root can work in any directory. The files in it show who does.
  if (me !== 0) await requireOwner(dataDir, dataDir, found.uid, me);
  for (const name of keyFiles) {
    const file = join(dataDir, name);
    const kept = await stat(file).catch(() => null);
    if (!kept) continue;
    await requireOwner(dataDir, file, kept.uid, me);
    if ((kept.mode & 0o077) !== 0)
      throw new StartFault(
        `Other users can read ${file}. Run "chmod go= ${file}". If others may have read it, see "When something leaked" in the manual (Help ▸ Manual).`,
      );
  }
  await checkDatabaseFolder(dataDir, me);
  await access(dataDir, constants.W_OK).catch((cause: NodeJS.ErrnoException) => {
    throw new StartFault(`The console cannot write to ${dataDir} (${reasonOf(cause)}).`, { cause });
  });
  const { bavail } = await statfs(dataDir);
  if (bavail === 0)
    throw new StartFault(`The disk with ${dataDir} is full. Free some space and start the console again.`, {
      canPass: true,
    });
}

/** Postgres refuses to start on a directory of another user, or with other modes. */
async function checkDatabaseFolder(dataDir: string, me: number): Promise<void> {
  const folder = join(await databaseFolder(dataDir), "db");
  const found = await stat(folder).catch(() => null);
  if (!found) return;
  const runsAs = me === 0 ? await findUser(POSTGRES_USER) : { uid: me, name: await userName(me) };
  if (runsAs && found.uid !== runsAs.uid)
    throw new StartFault(
      `${folder} belongs to ${await userName(found.uid)}, but Postgres runs as ${runsAs.name}. Run "chown -R ${runsAs.name}: ${folder}".`,
    );
  if ((found.mode & 0o027) !== 0)
    throw new StartFault(
      `Other users can open ${folder}, and Postgres does not start then. Run "chmod 0700 ${folder}".`,
    );
}

async function requireOwner(dataDir: string, path: string, owner: number, me: number): Promise<void> {
  if (owner === me) return;
  const [theirs, mine] = await Promise.all([userName(owner), userName(me)]);
  throw new StartFault(
    `${path} belongs to ${theirs}, but the console runs as ${mine}. Start it as ${theirs}, or set UNDERSTUDY_DATA to another directory than ${dataDir}.`,
  );
}

function reasonOf({ code, message }: NodeJS.ErrnoException): string {
  if (code === "EACCES" || code === "EPERM") return "permission denied";
  if (code === "EROFS") return "the file system is read-only for the console";
  if (code === "ENOTDIR") return "a part of the path is not a directory";
  if (code === "ENOSPC") return "the disk is full";
  return message;
}
