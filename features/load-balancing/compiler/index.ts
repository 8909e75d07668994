import type { FeatureCompiler } from "@/compiler/feature-compiler";
import { farmClaims } from "@/features/load-balancing/compiler/farm-claims";
import { farmsOnNodes } from "@/features/load-balancing/compiler/follow-nodes";

export const farmCompiler = {
  claims: { farm: farmClaims },
  followNodes: farmsOnNodes,
} as const satisfies FeatureCompiler;
