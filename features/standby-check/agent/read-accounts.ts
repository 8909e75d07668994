import { readdir, readFile } from "node:fs/promises";
import { runCommand } from "@/agent/run-command";
import type { Executor } from "@/agent/tasks/task-context";
import { MOVABLE_ACCOUNTS } from "@/features/standby-check/model/layouts";
import type { AccountKind, Accounts } from "@/features/standby-check/protocol-tasks";

/** The range that packages take their ids from. */
export const SYSTEM_IDS = { first: 100, last: 999 };

/** Of `DynamicUser=`. These accounts are in no file, and in no directory either. */
const DYNAMIC_IDS = { first: 61_184, last: 65_519 };

const isIn = ({ first, last }: typeof SYSTEM_IDS, id: number) => id >= first && id <= last;

type Keys = readonly (string | number)[];

/** The accounts with these names or ids. `rest`: the fields after the id, as in passwd(5) and group(5). */
export async function lookUp(
  kind: AccountKind,
  keys: Keys,
): Promise<{ name: string; id: number; rest: string[] }[]> {
  if (keys.length === 0) return [];
  // Exit code 2: some are unknown.
  const args = [kind === "user" ? "passwd" : "group", ...new Set(keys.map(String))];
  const { stdout } = await runCommand("getent", args, { accept: [0, 2], timeoutMs: 60_000 });
  return parseAccounts(stdout);
}

const readLocal = async (kind: AccountKind) =>
  parseAccounts(await readFile(kind === "user" ? "/etc/passwd" : "/etc/group", "utf8"));

function parseAccounts(lines: string) {
  return [...new Set(lines.split("\n").filter(Boolean))].map((line) => {
    const [name = "", , id, ...rest] = line.split(":");
    return { name, id: Number(id), rest };
  });
}

/** Whether the account can get another id now. */
export async function isMovable(kind: AccountKind, name: string, id: number): Promise<boolean> {
  if (!MOVABLE_ACCOUNTS.has(name) || !isIn(SYSTEM_IDS, id)) return false;
  const hasId = new RegExp(`^(${kind === "user" ? "Uid" : "Gid|Groups"}):.*\\b${id}\\b`, "m");
  for (const pid of (await readdir("/proc")).filter((each) => /^\d+$/.test(each)))
    if (hasId.test(await readFile(`/proc/${pid}/status`, "utf8").catch(() => ""))) return false;
  return true;
}

/** Includes the users' primary groups. */
export async function readAccounts(userKeys: Keys, groupKeys: Keys): Promise<Accounts> {
  const users = await lookUp("user", userKeys);
  const groups = await lookUp("group", [...groupKeys, ...users.flatMap(({ rest }) => rest.slice(0, 1))]);
  const local = { user: await readLocal("user"), group: await readLocal("group") };
  async function stateOf(kind: AccountKind, name: string, id: number) {
    const isRemote = !isIn(DYNAMIC_IDS, id) && !local[kind].some((each) => each.name === name);
    return isRemote ? { isRemote, isMovable: false } : { isMovable: await isMovable(kind, name, id) };
  }
  return {
    users: await Promise.all(
      users.map(async ({ name, id, rest: [gid = "", , home = "", loginShell = ""] }) => ({
        name,
        id,
        home,
        loginShell,
        group: groups.find((each) => each.id === Number(gid))?.name ?? gid,
        ...(await stateOf("user", name, id)),
      })),
    ),
    groups: await Promise.all(
      groups.map(async ({ name, id, rest: [members = ""] }) => ({
        name,
        id,
        members: members.split(",").filter(Boolean),
        ...(await stateOf("group", name, id)),
      })),
    ),
  };
}

export const readSystemAccounts: Executor<"standby.system-accounts"> = async ({ users, groups }) => {
  const idsOf = async (kind: AccountKind) =>
    (await readLocal(kind)).map(({ id }) => id).filter((id) => isIn(SYSTEM_IDS, id));
  return readAccounts([...users, ...(await idsOf("user"))], [...groups, ...(await idsOf("group"))]);
};
