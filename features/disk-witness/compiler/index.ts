import type { FeatureCompiler } from "@/compiler/feature-compiler";
import { checkOtherEdits, requireNoDiskWitness } from "@/features/disk-witness/compiler/disk-witness-checks";
import { withDiskWitness } from "@/features/disk-witness/compiler/edit-disk-witness";

export const diskWitnessCompiler = {
  editors: { "set-disk-witness": (definition, { diskWitness }) => withDiskWitness(definition, diskWitness) },
  checkEdit: checkOtherEdits,
  checkMembership: requireNoDiskWitness,
  fencingDecisions: ({ diskWitness }) => ({ diskWitness }),
} as const satisfies FeatureCompiler;
