import type { FeatureCompiler } from "@/compiler/feature-compiler";
import { replicatedDiskClaims } from "@/features/storage/replicated-disks/compiler/disk-claims";
import { disksOnNodes } from "@/features/storage/replicated-disks/compiler/follow-nodes";

export const replicatedDiskCompiler = {
  claims: { "replicated-disk": replicatedDiskClaims },
  followNodes: disksOnNodes,
} as const satisfies FeatureCompiler;
