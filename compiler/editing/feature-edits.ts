import type { EditCheck, FeatureEdit, FeatureEditors } from "@/compiler/editing/feature-decisions";
import { compilerFeatures } from "@/features/compiler";
import type { Definition } from "@/protocol/definition";
import type { Edit } from "@/protocol/edit";
import { mergedParts, partsOf } from "@/protocol/feature-list";
import { englishOf } from "@/protocol/phrase";

const featureEditors: FeatureEditors = mergedParts(compilerFeatures, "editors");

export const isFeatureEdit = (edit: Edit): edit is FeatureEdit => edit.type in featureEditors;

/** What the edit changes, as text. */
export const featureSubject = ({ type }: FeatureEdit): string => englishOf(`revision-subject.${type}`);

/** @throws ProblemError `definition.invalid` */
export function applyFeatureEdit(definition: Definition, edit: FeatureEdit): Definition {
  const apply = featureEditors[edit.type] as (definition: Definition, edit: FeatureEdit) => Definition;
  return apply(definition, edit);
}

/** Reports conflicts between an edit and the features that the cluster uses. */
export const checkByFeatures: EditCheck = (definition, edit, report) => {
  for (const check of partsOf(compilerFeatures, "checkEdit")) check(definition, edit, report);
};
