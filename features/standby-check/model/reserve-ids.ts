import { MOVABLE_ACCOUNTS } from "@/features/standby-check/model/layouts";
import type { AccountKind, Accounts, AccountWork } from "@/features/standby-check/protocol-tasks";

/** They own no data of a service. */
const OF_THE_SYSTEM = /^(systemd-.*|messagebus|dbus|polkitd|_apt|input|kvm|render|sgx|netdev)$/;
const OF_THE_CLUSTER = ["hacluster", "haclient"];

/**
 * Adds the owner's other system accounts to `work`, where the standby has neither their name nor their id. Otherwise the
 * standby's next packages would take the ids of services that are protected later.
 */
export function reserveIds(
  work: AccountWork,
  owner: Accounts,
  standby: Accounts,
  isNode: boolean,
): { work: AccountWork; names: string[] } {
  const holderOf = (kind: AccountKind, id: number) => standby[`${kind}s`].find((each) => each.id === id);
  const has = (accounts: readonly { name: string }[], name: string) =>
    accounts.some((each) => each.name === name);

  function isFree(kind: AccountKind, { name, id, isRemote }: Accounts["users" | "groups"][number]): boolean {
    if (isRemote || MOVABLE_ACCOUNTS.has(name) || OF_THE_SYSTEM.test(name)) return false;
    const planned = work[`${kind}s`];
    if (has([...planned, ...standby[`${kind}s`]], name) || planned.some((each) => each.id === id))
      return false;
    const holder = holderOf(kind, id);
    return !holder || (!isNode && holder.isMovable && OF_THE_CLUSTER.includes(holder.name));
  }

  const freeUsers = owner.users.filter((user) => isFree("user", user));
  // A group without its user of the same name would make a package's `useradd --user-group` fail.
  const groups = owner.groups
    .filter((group) => isFree("group", group))
    .filter(
      ({ name }) =>
        !has(owner.users, name) || freeUsers.some((user) => user.name === name && user.group === name),
    )
    .map(({ name, id }) => ({ name, id }));
  const users = freeUsers
    .filter(({ group }) => has([...groups, ...work.groups, ...standby.groups], group))
    .map(({ name, id, group, home, loginShell }) => ({ name, id, group, home, loginShell }));
  const movesFor = (kind: AccountKind, accounts: { id: number }[]) =>
    accounts.flatMap(({ id }) => holderOf(kind, id) ?? []).map(({ name, id }) => ({ kind, name, id }));
  return {
    work: {
      ...work,
      moves: [...work.moves, ...movesFor("group", groups), ...movesFor("user", users)],
      groups: [...work.groups, ...groups],
      users: [...work.users, ...users],
    },
    names: [...new Set([...groups, ...users].map(({ name }) => name))].sort(),
  };
}
