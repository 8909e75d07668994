import type { FeatureCompiler } from "@/compiler/feature-compiler";
import { templateClaims } from "@/features/application-templates/compiler/template-claims";

export const applicationCompiler = {
  claims: { template: templateClaims },
} as const satisfies FeatureCompiler;
