import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { expect, it } from "vitest";

/** Runs its arguments with a copy of /etc that lacks the user, so the machine's own accounts stay as they are. */
const WITHOUT_THE_USER = `set -e
mount -t tmpfs none /run
mount -t tmpfs none /var/log
cp -a /etc /run/etc
mount --bind /run/etc /etc
sed -i /^understudy:/d /etc/passwd /etc/shadow /etc/group /etc/gshadow
exec "$@"`;

/** Holds useradd's own lock until every start waits for a lock. /proc/locks shows only this namespace's processes. */
const HOLD_BACK = `
import fcntl, subprocess, sys, time
with open("/etc/.pwd.lock", "w") as lock:
    fcntl.lockf(lock, fcntl.LOCK_EX)
    starts = subprocess.Popen(sys.argv[1:])
    while starts.poll() is None and open("/proc/locks").read().count("->") < int(sys.argv[-1]):
        time.sleep(0.01)
sys.exit(starts.wait())`;

const START = `
const { ensurePostgresUser } = await import("./server/database/postgres-user.ts");
const { createLog } = await import("./server/log.ts");
const start = () => ensurePostgresUser(createLog("silent"));
console.log(JSON.stringify(await Promise.all(Array.from({ length: Number(process.argv[1]) }, start))));`;

async function usersOfFirstStarts(count: number) {
  const apart = ["--pid", "--kill-child", "--mount-proc", "sh", "-c", WITHOUT_THE_USER, "sh"];
  const node = [process.execPath, "--import", "tsx", "--input-type=module", "--eval", START, String(count)];
  const argv = [...apart, "python3", "-c", HOLD_BACK, ...node];
  const { stdout } = await promisify(execFile)("unshare", argv, { timeout: 25_000, killSignal: "SIGKILL" });
  return JSON.parse(stdout);
}

it.runIf(process.getuid?.() === 0)(
  "two consoles that first start together create the user once",
  async () => {
    const [user] = await usersOfFirstStarts(1);
    expect(user).toMatchObject({ name: "understudy" });
    expect(await usersOfFirstStarts(2)).toEqual([user, user]);
  },
);
