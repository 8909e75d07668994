import { featureAttention } from "@/protocol/attention";
import type { Situation, Trouble } from "@/server/attention/situation";

const consequences: readonly Trouble["kind"][] = ["group-down", "group-partial", "group-no-standby"];

/**
 * Without the items about groups whose application waits for data, where a feature already says that. They would offer to clean
 * up and start the group, which does not help.
 */
export function withoutDataConsequences(
  troubles: Trouble[],
  { applications }: Situation["cluster"],
): Trouble[] {
  const causes = troubles.filter(({ kind, level }) => level === "down" && isFeatureKind(kind));
  if (causes.length === 0) return troubles;
  const explained = Object.values(applications)
    .filter(({ groups, dataSets }) => {
      const names = [...groups, ...dataSets.map(({ resource }) => resource)];
      const isWaiting = dataSets.some(({ needsChoice }) => needsChoice);
      return isWaiting && causes.some(({ about }) => about.kind !== "node" && names.includes(about.name));
    })
    .flatMap(({ groups }) => groups);
  return troubles.filter(
    ({ kind, about }) => !consequences.includes(kind) || !explained.includes(about.name),
  );
}

const isFeatureKind = (kind: Trouble["kind"]): boolean => kind in featureAttention;
