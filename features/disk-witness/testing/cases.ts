import type { FeatureCases } from "@/e2e/feature-cases";
import { MISSING, notChoices, notWholeNumbers } from "@/protocol/testing/bad-values";

export const diskWitnessCases = {
  edits: {
    "set-disk-witness": {
      good: { diskWitness: { disk: "wwn-0x6001405a2b3c4d5e", watchdogSeconds: 8 } },
      bad: {
        type: [...notChoices, MISSING],
        "diskWitness.disk": [
          ...[MISSING, null, 7, "", "-", ".", "/dev/sda", "../../sda", "a disk", "a;b", "a,b", "$(x)", 'a"b'],
          ...["磁盘", "x".repeat(201)],
        ],
        "diskWitness.watchdogSeconds": notWholeNumbers(5, 20),
      },
    },
  },
} satisfies FeatureCases;
