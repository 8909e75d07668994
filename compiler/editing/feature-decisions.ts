import { z } from "zod";
import { problemsOf, type Report, requireNone } from "@/compiler/field-problems";
import { protocolFeatures } from "@/features/protocol";
import type { ClusterPlan, plannedDecisions } from "@/protocol/cluster-plan";
import { type Definition, featureDecisions } from "@/protocol/definition";
import type { Edit, featureEdits } from "@/protocol/edit";
import { partsOf } from "@/protocol/feature-list";

/** The settings of features in a definition. */
type Decisions = Pick<Definition, keyof typeof featureDecisions>;

const decisionsSchema = z.object(featureDecisions);

/** Feature settings of a definition or a plan. Missing ones get the value of an unused feature. */
export const decisionsOf = (decided: z.input<typeof decisionsSchema>): Decisions =>
  decisionsSchema.parse(decided);

/** The settings of a cluster without features. */
export const noDecisions: Decisions = decisionsSchema.parse({});

export function checkDecisions(
  decided: Pick<ClusterPlan, keyof typeof plannedDecisions | "networks" | "nodes">,
  report: Report,
): void {
  for (const check of partsOf(protocolFeatures, "check")) check(decided, report);
}

export type FeatureEdit = z.infer<(typeof featureEdits)[number]>;

/** Applies the edits of features to a definition. */
export type FeatureEditors = {
  [Type in FeatureEdit["type"]]: (
    definition: Definition,
    edit: Extract<FeatureEdit, { type: Type }>,
  ) => Definition;
};

/** Reports a conflict between an edit and a feature that the cluster uses. */
export type EditCheck = (definition: Definition, edit: Edit, report: Report) => void;

/**
 * Replaces the settings in an edit, for features that do not change the CIB.
 * @throws ProblemError `definition.invalid`
 */
export function withDecisions(definition: Definition, { type: _, ...decided }: FeatureEdit): Definition {
  const after = { ...definition, ...decided };
  requireNone(problemsOf((report) => checkDecisions(after, report)));
  return after;
}
