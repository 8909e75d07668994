import { type GroupObject, groupsOf, type ResourceObject } from "@/compiler/editing/cluster-objects";
import { packagedUnits } from "@/features/application-templates/server/layouts";
import { phrase } from "@/protocol/phrase";
import { usualTypeOf } from "@/protocol/resource-claims";
import { plainTypeOf } from "@/protocol/unit-resource";
import type { Situation, Trouble } from "@/server/attention/situation";

/** Services of the cluster that a node also starts by itself. */
export const startsAtBoot = ({ definition, hosts }: Pick<Situation, "definition" | "hosts">): Trouble[] =>
  groupsOf(definition).flatMap((group) => {
    const [first, ...causes] = Object.entries(hosts).flatMap(([node, host]) => {
      const enabled = host?.bootServices ?? [];
      return group.resources
        .flatMap((resource) => unitsOf(resource, group, enabled))
        .filter((unit) => enabled.includes(unit))
        .map((unit) => phrase("attention.starts-at-boot", { unit, node, group: group.name }));
    });
    if (!first) return [];
    const about = { kind: "group", name: group.name } as const;
    return [
      { kind: "starts-at-boot", level: "at-risk", about, phrase: first, causes, since: null, remedies: [] },
    ];
  });

/** The units that would start this resource's service outside the cluster. */
function unitsOf(
  { type, parameters }: ResourceObject,
  { kind }: GroupObject,
  enabled: readonly string[],
): string[] {
  const own = /^(?:systemd|service|lsb):(.+?)(?:\.service)?$/.exec(plainTypeOf({ type, parameters }))?.[1];
  // A clone runs the very same unit on every node anyway.
  if (own) return kind === "clone" ? [] : [own];
  return packagedUnits(usualTypeOf(type), parameters, enabled);
}
