import { withDecisions } from "@/compiler/editing/feature-decisions";
import type { FeatureCompiler } from "@/compiler/feature-compiler";

export const timeCompiler = {
  editors: { "set-time": withDecisions },
} as const satisfies FeatureCompiler;
