import { applyEdit } from "@/compiler/editing/apply-edit";
import { triedDefinition } from "@/compiler/editing/testing/bad-edits";
import { withoutSecrets } from "@/compiler/secret-values";
import type { FeatureCases } from "@/e2e/feature-cases";
import { badCluster, notRevisions, secretFields } from "@/protocol/testing/bad-fields";
import { MISSING, notRecords, notTexts, refusedAt } from "@/protocol/testing/bad-values";

const fileText = JSON.stringify({
  kind: "understudy-cluster-definition",
  format: 1,
  version: "0.1.0",
  exportedAt: "2026-01-01T00:00:00.000Z",
  revision: 1,
  definition: withoutSecrets(
    applyEdit(triedDefinition(), {
      type: "set-parameters",
      resource: "Alone",
      parameters: { password: "x" },
    }),
  ).definition,
});

export const definitionFileCases = {
  requests: (clusterId) => ({
    "definition.import": {
      good: { clusterId, expectedRevision: 1, fileText, secrets: { Alone: { password: "s3cret" } } },
      bad: {
        ...badCluster,
        expectedRevision: [...notRevisions, 2],
        fileText: [MISSING, null, 1, {}, "", "{}", fileText.slice(0, 200)],
        ...secretFields,
        secrets: [
          ...notRecords,
          refusedAt("secrets.Alone.password", {}),
          refusedAt("secrets.Power.password", { Power: { password: "x" } }),
        ],
        "secrets.*.*": notTexts,
      },
    },
  }),
  dialogsElsewhere: {
    "export-definition": "features/definition-file/definition-file.e2e.ts › an exported definition",
    "import-definition":
      "features/definition-file/definition-file.e2e.ts › wrong, unsafe and unchanged files",
  },
  secondMonth: { "definition.import": "import" },
} satisfies FeatureCases;
