import { runCommand } from "@/agent/run-command";

/** As on RHEL. Debian's packages count up from 100, and `useradd --system` down from 999. */
const ID = "189";

/** Whether neither the name nor the id exists. Exit code 2: some are unknown. */
const isFree = async (database: "passwd" | "group", name: string) =>
  (await runCommand("getent", [database, name, ID], { accept: [0, 2], timeoutMs: 60_000 })).stdout === "";

/**
 * Creates Pacemaker's account before Debian's package does. On a blank standby, the package would take the ids that the
 * services have on the other server, and the account of a running cluster cannot give them back.
 */
export async function createClusterAccount(): Promise<void> {
  // If one of these fails, the package creates the account.
  const add = (program: string, ...args: string[]) =>
    runCommand(program, ["--system", ...args], { accept: "any", timeoutMs: 60_000 });
  if (await isFree("group", "haclient")) await add("groupadd", `--gid=${ID}`, "haclient");
  if (await isFree("passwd", "hacluster"))
    await add(
      "useradd",
      `--uid=${ID}`,
      "--gid=haclient",
      "--home-dir=/var/lib/pacemaker",
      "--shell=/usr/sbin/nologin",
      "hacluster",
    );
}
