import { runCommand } from "@/agent/run-command";
import type { CopyRecord } from "@/features/standby-check/agent/copy-record";
import { moveAccount } from "@/features/standby-check/agent/move-account";
import { lookUp } from "@/features/standby-check/agent/read-accounts";
import type { AccountKind, AccountWork } from "@/features/standby-check/protocol-tasks";

const run = (program: string, ...args: string[]) => runCommand(program, args, { timeoutMs: 60_000 });
const exists = async (kind: AccountKind, name: string) => (await lookUp(kind, [name])).length > 0;

/** An account that takes any id must not take a needed one. */
const fixedIdsFirst = <Account extends { id: number | null }>(accounts: readonly Account[]) =>
  [...accounts].sort((one, other) => Number(one.id === null) - Number(other.id === null));

/** New users have no password and no home folder. */
export async function createAccounts(work: AccountWork, record: CopyRecord): Promise<void> {
  await record.note({ accounts: work });
  for (const move of work.moves)
    await moveAccount(
      move,
      work[`${move.kind}s`].map(({ id }) => id),
      record,
    );
  for (const { name, id } of fixedIdsFirst(work.groups))
    if (!(await exists("group", name)))
      await run("groupadd", "--system", ...(id === null ? [] : [`--gid=${id}`]), name);
  for (const { name, id, group, home, loginShell } of fixedIdsFirst(work.users)) {
    const options = [
      "--system",
      "--no-create-home",
      `--gid=${group}`,
      `--home-dir=${home || "/"}`,
      `--shell=${loginShell}`,
    ];
    if (!(await exists("user", name)))
      await run("useradd", ...options, ...(id === null ? [] : [`--uid=${id}`]), name);
  }
  for (const { user, group } of work.memberships) await run("gpasswd", "--add", user, group);
}

/** Moved accounts keep their new ids. */
export async function removeAccounts({ memberships, users, groups }: AccountWork): Promise<void> {
  for (const { user, group } of memberships)
    if ((await lookUp("group", [group]))[0]?.rest[0]?.split(",").includes(user))
      await run("gpasswd", "--delete", user, group);
  for (const { name } of users) if (await exists("user", name)) await run("userdel", name);
  for (const { name } of groups) if (await exists("group", name)) await run("groupdel", name);
}
