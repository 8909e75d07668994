import type { FeatureCompiler } from "@/compiler/feature-compiler";
import { targetClaims } from "@/features/storage/iscsi-target/compiler/target-claims";

export const targetCompiler = {
  claims: { "iscsi-target": targetClaims },
} as const satisfies FeatureCompiler;
