import { type ChildProcess, execFile, spawn } from "node:child_process";
import { chown, mkdir, readFile, rename, rm } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { promisify } from "node:util";
import type { PoolConfig } from "pg";
import { finishSwitch, majorOf } from "@/server/database/database-folders";
import { endOrphanedInitdb, initdbFolder } from "@/server/database/orphaned-initdb";
import { endOrphanedPostgres } from "@/server/database/orphaned-postgres";
import { databaseFolder, type PostgresPlace, preparePostgresPlace } from "@/server/database/postgres-place";
import { POSTGRES_MAJOR } from "@/server/database/postgres-programs";
import type { Log } from "@/server/log";
import { StartFault } from "@/server/start/start-fault";

const run = promisify(execFile);
const environment = { PATH: "/usr/bin:/bin", LC_ALL: "C.UTF-8", TZ: "UTC", NODE_ENV: "production" } as const;
const DATABASE_USER = "understudy";

/**
 * The console's own Postgres: reachable only through a socket in a directory that its user (and root) may enter,
 * so it needs neither a port nor a password. Supervised: when it dies it is started again.
 */
export class EmbeddedPostgres {
  #child: ChildProcess | null = null;
  #stopping = false;
  #major: number | null = null;
  /** The last resort when the console ends in another way than stop(): asks Postgres to end, without waiting. */
  readonly #endWithProcess = () => void this.#child?.kill("SIGINT");

  private constructor(
    private readonly place: PostgresPlace,
    private readonly dbDir: string,
    private readonly log: Log,
  ) {}

  /** Makes its data directory when missing, ends what a killed console left, starts it. Does not wait for it. */
  static async start(dataDir: string, log: Log): Promise<EmbeddedPostgres> {
    const place = await preparePostgresPlace(dataDir, log);
    await finishSwitch(place.home);
    const dbDir = join(place.home, "db");
    requireOwnMajor(await majorOf(dbDir), dbDir);
    return EmbeddedPostgres.startIn(place, dbDir, log);
  }

  /** The same with any programs and any directory in `place.home`. Only one can run in a place at a time. */
  static async startIn(place: PostgresPlace, dbDir: string, log: Log): Promise<EmbeddedPostgres> {
    const postgres = new EmbeddedPostgres(place, dbDir, log);
    if ((await majorOf(dbDir)) === null) await postgres.#initialise();
    postgres.#major = await majorOf(dbDir);
    await endOrphanedPostgres(dbDir, log);
    // After a power cut, the process id in it can belong to another process. Then Postgres would never start.
    await rm(join(place.socketDir, ".s.PGSQL.5432.lock"), { force: true });
    process.once("exit", postgres.#endWithProcess);
    postgres.#spawn(0);
    return postgres;
  }

  /** How to reach the one that a running console started; changes nothing. @throws Error if there is none */
  static async runningConnection(dataDir: string): Promise<PoolConfig> {
    const file = join(await databaseFolder(dataDir), "db/postmaster.pid");
    const socketDir = (await readFile(file, "utf8").catch(() => "")).split("\n")[4];
    if (socketDir) return connectionTo({ socketDir });
    throw new Error(
      `No database runs in ${dataDir}. If the console uses DATABASE_URL, set it for this command too.`,
    );
  }

  get connection(): PoolConfig {
    return connectionTo(this.place);
  }

  get pid(): number | undefined {
    return this.#child?.pid;
  }

  /** initdb into a folder beside it, then a rename: a crash in between leaves nothing half-made in its place. */
  async #initialise(): Promise<void> {
    const temporary = initdbFolder(this.place.home);
    await endOrphanedInitdb(this.place.home, this.log);
    await rm(temporary, { recursive: true, force: true, maxRetries: 10 });
    await rm(this.dbDir, { recursive: true, force: true });
    await mkdir(temporary, { mode: 0o700 });
    const { uid, gid } = this.place.identity;
    if (uid !== undefined && gid !== undefined) await chown(temporary, uid, gid);
    const options = ["--auth=trust", `--username=${DATABASE_USER}`, "--encoding=UTF8", "--locale=C.UTF-8"];
    await run(join(this.place.binaries, "initdb"), [...options, `--pgdata=${temporary}`], {
      ...this.place.identity,
      env: environment,
      cwd: this.place.home,
      timeout: 120_000,
    });
    await rename(temporary, this.dbDir);
  }

  #spawn(failures: number): void {
    const settings = [
      "listen_addresses=",
      `unix_socket_directories=${this.place.socketDir}`,
      "unix_socket_permissions=0700",
      "max_connections=50",
      "shared_buffers=16MB",
      // An insert of events pays for the whole list of words that wait for the index: 4 MB by default.
      "gin_pending_list_limit=256kB",
      // Without four idle processes.
      "max_logical_replication_workers=0",
      ...((this.#major ?? 0) >= 18 ? ["io_method=sync"] : []),
    ];
    const startedAt = Date.now();
    // Its own process group: Ctrl-C on a terminal reaches the console, which ends Postgres in order.
    const child = spawn(
      join(this.place.binaries, "postgres"),
      ["-D", this.dbDir, ...settings.flatMap((setting) => ["-c", setting])],
      {
        ...this.place.identity,
        env: environment,
        cwd: this.place.home,
        detached: true,
        stdio: ["ignore", "ignore", "pipe"],
      },
    );
    this.#child = child;
    let lastWords = "";
    child.stderr?.on("data", (chunk: Buffer) => {
      lastWords = (lastWords + chunk.toString()).slice(-2000);
      this.log.debug({ postgres: chunk.toString().trimEnd() });
    });
    child.once("error", (error) => this.log.error({ error }, "Postgres could not be started"));
    child.once("close", async (code, signal) => {
      this.#child = null;
      if (this.#stopping) return;
      const failed = Date.now() - startedAt > 30_000 ? 0 : failures + 1;
      this.log.error({ code, signal, lastWords }, "Postgres ended; starting it again");
      await pause(Math.min(5000, 100 * 2 ** failed));
      // Its children may outlive a killed postmaster by moments and keep the new one from starting: tried again.
      await endOrphanedPostgres(this.dbDir, this.log).catch((error) => this.log.warn({ error }));
      if (!this.#stopping) this.#spawn(failed);
    });
  }

  /** Fast shutdown: sessions are ended, everything is written. At most 4 s, then at once (recovered at next start). */
  async stop(): Promise<void> {
    this.#stopping = true;
    const child = this.#child;
    if (!child) return;
    const ended = new Promise<void>((resolve) => child.once("close", () => resolve()));
    child.kill("SIGINT");
    const harder = setTimeout(() => child.kill("SIGQUIT"), 4000);
    await ended;
    clearTimeout(harder);
    process.off("exit", this.#endWithProcess);
  }
}

const connectionTo = ({ socketDir }: Pick<PostgresPlace, "socketDir">): PoolConfig => ({
  host: socketDir,
  user: DATABASE_USER,
  database: "postgres",
});

/** @throws StartFault if Postgres could not open this data directory: it would exit after every start */
function requireOwnMajor(made: number | null, folder: string): void {
  if (made === null || made === POSTGRES_MAJOR) return;
  const remedy =
    made < POSTGRES_MAJOR
      ? "Start the console first: it migrates the database."
      : "Start the version of the console that made it.";
  throw new StartFault(
    `The database in ${folder} was made by Postgres ${made}, and this console runs Postgres ${POSTGRES_MAJOR}, which cannot open it. Nothing was changed. ${remedy}`,
  );
}
