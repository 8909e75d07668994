import type { WitnessKind } from "@/components/quorum/witness-kind";
import { uiFeatures } from "@/features/ui";
import type { ClusterProperties } from "@/protocol/edit";
import { mergedParts } from "@/protocol/feature-list";

const witnessKinds = mergedParts(uiFeatures, "witnessKinds");

type Name = keyof typeof witnessKinds;

/** A cluster's witness: at most one of these is set. */
export type Chosen = Pick<ClusterProperties, "witness" | Name>;

const named = await Promise.all(
  Object.entries(witnessKinds).map(async ([name, load]) => [name, await load()] as const),
);

/** Witnesses of features, by the field they set. Loaded with the dialog, not with the first page. */
export const featureWitnesses = named as [Name, WitnessKind<unknown>][];

export const noWitness = Object.fromEntries(
  ["witness", ...Object.keys(witnessKinds)].map((name) => [name, null]),
) as Chosen;
