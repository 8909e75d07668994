import type { Claim, FindClaims } from "@/compiler/applications/claim";
import { isNative } from "@/protocol/cib-model/native-part";

/** How the id of the group in a template's clone ends. */
export const MEMBERS_SUFFIX = ".members";

/** Templates whose service runs on every node: the clone, and the groups with the addresses that follow it. */
export const templateClaims: FindClaims = ({ configuration: { resources = [], constraints = [] } }) =>
  resources.flatMap((clone): Claim[] => {
    if (clone.element !== "clone" || !clone.member || isNative(clone.member)) return [];
    if (!clone.member.id.endsWith(MEMBERS_SUFFIX)) return [];
    const addresses = resources.flatMap((group) =>
      group.element === "group" &&
      constraints.some(
        (each) =>
          each.element === "rsc_colocation" &&
          each.resource === group.id &&
          each.withResource === clone.id &&
          each.score === "INFINITY",
      )
        ? [group.id]
        : [],
    );
    return [
      {
        kind: "template",
        id: clone.member.id,
        groups: [...addresses, clone.id],
        essentials: { clone: clone.id },
      },
    ];
  });
