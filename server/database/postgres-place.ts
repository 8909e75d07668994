import { createHash } from "node:crypto";
import { chmod, chown, cp, mkdir, mkdtemp, rename, rm, stat } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { findPostgres, type PostgresPrograms, SYSTEM_HOME } from "@/server/database/postgres-programs";
import { ensurePostgresUser } from "@/server/database/postgres-user";
import type { Log } from "@/server/log";

/** A unix socket's path may have 107 bytes; Postgres adds "/.s.PGSQL.5432.lock". */
const SOCKET_PATH_MAX = 85;

export interface PostgresPlace {
  binaries: string;
  /** Holds `db` (Postgres' own data) and what goes with it. */
  home: string;
  socketDir: string;
  /** Postgres refuses to run as root: then whom it runs as. Empty: as this process. */
  identity: { uid?: number; gid?: number };
}

/**
 * Where the embedded Postgres lives. As root it runs as the system user "understudy" (made when missing), which
 * must be able to reach program and data: what lies below a closed directory (such as /root) is put into
 * /var/lib/understudy instead.
 */
export async function preparePostgresPlace(dataDir: string, log: Log): Promise<PostgresPlace> {
  const programs = await findPostgres();
  if (process.getuid?.() !== 0) {
    const home = join(dataDir, "postgres");
    await mkdir(home, { recursive: true, mode: 0o700 });
    return {
      binaries: join(programs.folder, "bin"),
      home,
      socketDir: await socketDirFor(home, {}),
      identity: {},
    };
  }
  const identity = await ensurePostgresUser(log);
  const folder = (await open(programs.folder)) ? programs.folder : await copied(programs, log);
  const home = await databaseFolder(dataDir);
  if (home !== join(dataDir, "postgres")) {
    log.warn({ home }, "the data directory lies below a closed directory: the database is kept elsewhere");
    // Open, unlike what is in it: Postgres' user has to pass through. A mode set at its making may be cut by the umask.
    await mkdir(SYSTEM_HOME, { recursive: true });
    await chmod(SYSTEM_HOME, 0o755);
  }
  await mkdir(home, { recursive: true, mode: 0o700 });
  await chown(home, identity.uid, identity.gid);
  return { binaries: join(folder, "bin"), home, socketDir: await socketDirFor(home, identity), identity };
}

/** Contains `db` of this data directory, which need not exist yet. */
export async function databaseFolder(dataDir: string): Promise<string> {
  if (process.getuid?.() !== 0 || (await open(dataDir))) return join(dataDir, "postgres");
  const name = createHash("sha256").update(dataDir).digest("hex").slice(0, 12);
  return join(SYSTEM_HOME, `database-${name}`);
}

/** Whether others may pass through every existing directory down to this one. */
async function open(path: string): Promise<boolean> {
  for (let at = path; ; at = dirname(at)) {
    const found = await stat(at).catch(() => null);
    if (found && (found.mode & 0o001) === 0) return false;
    if (at === dirname(at)) return true;
  }
}

async function copied({ folder, version }: PostgresPrograms, log: Log): Promise<string> {
  const target = join(SYSTEM_HOME, `postgres-${version}`);
  if (await stat(target).catch(() => null)) return target;
  log.info({ target }, "copying Postgres to where its user can reach it");
  await mkdir(SYSTEM_HOME, { recursive: true, mode: 0o755 });
  const temporary = await mkdtemp(`${target}.`);
  await cp(folder, temporary, { recursive: true, verbatimSymlinks: true });
  await chmod(temporary, 0o755);
  await rename(temporary, target).catch(() => rm(temporary, { recursive: true, force: true }));
  return target;
}

async function socketDirFor(home: string, identity: PostgresPlace["identity"]): Promise<string> {
  let directory = join(home, "socket");
  if (directory.length > SOCKET_PATH_MAX) directory = await mkdtemp(join(tmpdir(), "understudy-"));
  await mkdir(directory, { recursive: true, mode: 0o700 });
  if (identity.uid !== undefined && identity.gid !== undefined)
    await chown(directory, identity.uid, identity.gid);
  return directory;
}
