import type { FeatureCompiler } from "@/compiler/feature-compiler";
import { followAddresses } from "@/features/network-name/compiler/follow-addresses";
import { lostNames } from "@/features/network-name/compiler/lost-names";
import { nameDangers } from "@/features/network-name/compiler/name-dangers";
import { namesOf } from "@/features/network-name/compiler/read-names";

export const nameCompiler = {
  claims: {
    "network-name": (definition) =>
      namesOf(definition).map(({ group, settings }) => ({
        kind: "network-name",
        id: settings.hostname,
        groups: [group],
        essentials: {},
      })),
  },
  followNodes: followAddresses,
  findLosses: lostNames,
  findDangers: nameDangers,
} as const satisfies FeatureCompiler;
