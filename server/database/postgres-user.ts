import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { SYSTEM_HOME } from "@/server/database/postgres-programs";
import type { Log } from "@/server/log";
import { StartFault } from "@/server/start/start-fault";
import { findUser } from "@/server/start/system-users";

const run = promisify(execFile);
/** Runs Postgres if the console runs as root. */
export const POSTGRES_USER = "understudy";
/** useradd looks for the name before it takes its own lock. A second one at the same moment gives the user another id. */
const LOCK = "/run/understudy-useradd.lock";

/** The ids of Postgres' user, which is created if it is missing. @throws StartFault if that fails */
export async function ensurePostgresUser(log: Log): Promise<{ uid: number; gid: number }> {
  const found = await findUser(POSTGRES_USER);
  if (found) return found;
  log.info({ user: POSTGRES_USER }, "making the system user that Postgres runs as");
  const options = ["--system", "--user-group", "--home-dir", SYSTEM_HOME, "--shell", "/usr/sbin/nologin"];
  const useradd = ["/usr/sbin/useradd", ...options, "--no-create-home", POSTGRES_USER];
  // Another console may create the user first, so only the result counts.
  await run("/usr/bin/flock", ["--no-fork", LOCK, ...useradd], {
    timeout: 10_000,
    env: { NODE_ENV: "production" },
  }).catch((error) => log.warn({ error }, "useradd failed"));
  const made = await findUser(POSTGRES_USER);
  if (!made)
    throw new StartFault(
      `The system user ${POSTGRES_USER} could not be created. Create it, or set DATABASE_URL.`,
    );
  return made;
}
