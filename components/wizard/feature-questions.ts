import type { WizardQuestion } from "@/components/wizard/wizard-question";
import { uiFeatures } from "@/features/ui";
import { mergedParts } from "@/protocol/feature-list";

const wizardQuestions = mergedParts(uiFeatures, "wizardQuestions");

type Questions = {
  [Name in keyof typeof wizardQuestions]: Awaited<ReturnType<(typeof wizardQuestions)[Name]>>;
};
type AnswerOf<Question> = Question extends WizardQuestion<infer Answer> ? Answer : never;
export type FeatureAnswers = { [Name in keyof Questions]: AnswerOf<Questions[Name]> };

const [hosting, named] = await Promise.all([
  mergedParts(uiFeatures, "wizardHosting").load(),
  Promise.all(Object.entries(wizardQuestions).map(async ([name, load]) => [name, await load()] as const)),
]);

export { hosting };

/** Questions of features in the order of their pages. Loaded with the wizard, not with the first page. */
export const featureQuestions = named as [keyof FeatureAnswers, WizardQuestion<unknown>][];
