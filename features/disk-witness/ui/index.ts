import type { FeatureUi } from "@/components/feature-ui";

export const diskWitnessUi = {
  witnessKinds: {
    diskWitness: () => import("@/features/disk-witness/ui/disk-witness-kind").then((m) => m.diskWitnessKind),
  },
} as const satisfies FeatureUi;
