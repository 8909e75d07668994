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
  const moves = [...work.moves];
  const names = new Set<string>();

  function reserve(kind: AccountKind, { name, id, isRemote }: Accounts["users" | "groups"][number]): boolean {
    if (isRemote || MOVABLE_ACCOUNTS.has(name) || OF_THE_SYSTEM.test(name)) return false;
    const [planned, present] = [work[`${kind}s`], standby[`${kind}s`]];
    if (planned.some((each) => each.name === name || each.id === id)) return false;
    if (present.some((each) => each.name === name)) return false;
    const holder = present.find((each) => each.id === id);
    if (holder && (isNode || !holder.isMovable || !OF_THE_CLUSTER.includes(holder.name))) return false;
    if (holder) moves.push({ kind, name: holder.name, id });
    names.add(name);
    return true;
  }

  const groups = [...work.groups];
  const users = [...work.users];
  for (const group of owner.groups)
    if (reserve("group", group)) groups.push({ name: group.name, id: group.id });
  for (const user of owner.users) {
    const { name, id, group, home, loginShell } = user;
    if ([...groups, ...standby.groups].some((each) => each.name === group) && reserve("user", user))
      users.push({ name, id, group, home, loginShell });
  }
  return { work: { ...work, moves, groups, users }, names: [...names].sort() };
}
