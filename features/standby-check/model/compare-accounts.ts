import {
  copyable,
  type Difference,
  namesOf,
  type Pair,
  refusal,
} from "@/features/standby-check/model/difference";
import { MOVABLE_ACCOUNTS } from "@/features/standby-check/model/layouts";
import type { AccountKind, AccountWork } from "@/features/standby-check/protocol-tasks";
import { phrase } from "@/protocol/phrase";

/** The service's own accounts need the same id. For other owners of its files, the name is enough. */
export function compareAccounts(pair: Pair): { differences: Difference[]; work: AccountWork } {
  const { needs, owner, standby } = pair;
  const differences: Difference[] = [];
  const work: AccountWork = { moves: [], groups: [], users: [], memberships: [] };

  /** The account to create, if any. */
  function compare(
    kind: AccountKind,
    { name, id, isRemote }: { name: string; id: number; isRemote?: boolean },
  ): AccountWork["groups"] {
    const needsId =
      pair.needsSameIds &&
      !MOVABLE_ACCOUNTS.has(name) &&
      needs[`${kind}s`].some((each) => each.name === name);
    const params = { ...namesOf(pair), name, id: String(id) };
    const present = standby[`${kind}s`].find((each) => each.name === name);
    const hasOtherId = needsId && present?.id !== id;
    // A local account would hide the directory's.
    if (present ? hasOtherId && (isRemote || present.isRemote) : isRemote) {
      differences.push(refusal("accounts", phrase("standby.account-of-directory", params)));
      return [];
    }
    if (present) {
      if (hasOtherId)
        differences.push(
          refusal("accounts", phrase(`standby.${kind}-other-id`, { ...params, found: String(present.id) })),
        );
      return [];
    }
    const holder = standby[`${kind}s`].find((each) => each.id === id);
    if (holder && needsId) {
      const taken = { ...params, holder: holder.name };
      // A cluster may start a process of that account at any moment.
      if (!holder.isMovable || standby.host.existingCluster.corosyncConf) {
        differences.push(refusal("accounts", phrase(`standby.${kind}-id-taken`, taken)));
        return [];
      }
      work.moves.push({ kind, name: holder.name, id });
    }
    const change =
      holder && needsId
        ? phrase(`standby.move-and-create-${kind}`, { ...params, holder: holder.name })
        : phrase(`standby.create-${kind}`, params);
    differences.push(copyable("accounts", phrase(`standby.${kind}-missing`, params), change));
    return [{ name, id: holder && !needsId ? null : id }];
  }

  work.groups = owner.groups.flatMap((group) => compare("group", group));
  work.users = owner.users.flatMap(({ isMovable: _, isRemote, ...user }) =>
    compare("user", { ...user, isRemote }).map((created) => ({ ...user, ...created })),
  );
  for (const { name: group, members = [] } of needs.groups)
    for (const user of members) {
      if (standby.groups.find(({ name }) => name === group)?.members.includes(user)) continue;
      // Its unit may grant the group instead.
      if (!owner.groups.find(({ name }) => name === group)?.members.includes(user)) continue;
      const params = { ...namesOf(pair), user, group };
      if ([...owner.groups, ...standby.groups].some(({ name, isRemote }) => name === group && isRemote)) {
        differences.push(refusal("accounts", phrase("standby.member-of-directory", params)));
        continue;
      }
      work.memberships.push({ user, group });
      differences.push(
        copyable("accounts", phrase("standby.member-missing", params), phrase("standby.add-member", params)),
      );
    }
  return { differences, work };
}
