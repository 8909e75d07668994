import type { FeatureCompiler } from "@/compiler/feature-compiler";
import { sharedDiskClaims } from "@/features/storage/shared-disks/compiler/shared-disk-claims";

export const sharedDiskCompiler = {
  claims: { "shared-disk": sharedDiskClaims },
} as const satisfies FeatureCompiler;
