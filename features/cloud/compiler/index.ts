import type { FeatureCompiler } from "@/compiler/feature-compiler";
import { checkCloudEdits } from "@/features/cloud/compiler/cloud-edits";

export const cloudCompiler = {
  checkEdit: checkCloudEdits,
} as const satisfies FeatureCompiler;
