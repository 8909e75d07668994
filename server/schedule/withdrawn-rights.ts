import { type Rights, suffices } from "@/protocol/role-order";
import { operationRules } from "@/server/access/access-table";
import type { FeatureParts } from "@/server/feature-parts";
import type { Dropped, Notify } from "@/server/schedule/notices";
import type { Plans } from "@/server/schedule/schedule";

/** Deletes planned work whose creator has lost the role. */
export async function dropWithoutRights(
  parts: FeatureParts,
  { kind, needs, creators, drop }: Plans,
  notify: Notify<Dropped>,
): Promise<void> {
  const known = new Map<string, Rights>();
  for (const { clusterId, by } of await creators()) {
    const rights = known.get(by) ?? (await rightsOf(parts, by));
    known.set(by, rights);
    if (suffices(rights, operationRules[needs], clusterId)) continue;
    const count = await drop({ clusterId, by });
    if (count > 0) await notify(clusterId, { kind, by, count });
  }
}

const rightsOf = async ({ apiTokens, people }: FeatureParts, name: string): Promise<Rights> =>
  (await apiTokens.holderNamed(name))?.user.rights ?? people.people.rightsOf(name);
