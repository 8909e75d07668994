import { withNodesFollowed } from "@/compiler/applications/follow-nodes";
import { atField } from "@/compiler/field-problems";
import { requireDataSafe } from "@/compiler/safety/check-data";
import { requireSafe } from "@/compiler/safety/check-safety";
import { type DefinitionFile, readDefinitionFile } from "@/features/definition-file/compiler/file-format";
import { requireWithinLimits } from "@/features/definition-file/compiler/file-limits";
import { importDefinition } from "@/features/definition-file/compiler/import-definition";
import { requireEntered, requireNoneEmptied } from "@/features/definition-file/server/import-secrets";
import type { ClusterState } from "@/protocol/console-state";
import type { Definition } from "@/protocol/definition";
import { problemError } from "@/protocol/phrase";
import { revisionReason } from "@/protocol/revision-summary";
import type { Surroundings } from "@/protocol/surroundings";
import { dangersOfOutcome } from "@/server/access/outcomes";
import { requireNoSecretInClear } from "@/server/operations/checks/no-secret-in-clear";
import type { OperationKinds } from "@/server/operations/engine/operation-kind";
import { requireRevision } from "@/server/operations/executors/change-configuration";
import { changeDefinition } from "@/server/operations/steps/change-definition";

/** The file, and the definition after its import. @throws ProblemError `import.*` | `safety.*` | `element.secret-in-clear` */
export const checkImport = (
  now: Definition,
  fileText: string,
  around: Surroundings,
  state: ClusterState | null,
): { file: DefinitionFile; wanted: Definition } =>
  atField("fileText", "import.refused", () => {
    const file = readDefinitionFile(fileText);
    requireWithinLimits(file.definition);
    requireNoSecretInClear(file.definition);
    const wanted = withNodesFollowed(now, importDefinition(now, file.definition));
    requireSafe(now, wanted, around);
    requireDataSafe(now, wanted, state);
    requireNoneEmptied(now, wanted);
    if (dangersOfOutcome(now, wanted).length > 0) throw problemError({ code: "import.dangerous" });
    return { file, wanted };
  });

export const importOperations: Pick<OperationKinds, "definition.import"> = {
  "definition.import": {
    check({ clusterId, fileText, secrets }, parts, { definition }) {
      const { wanted } = checkImport(
        definition,
        fileText,
        parts.around(definition),
        parts.stateOf(clusterId),
      );
      requireEntered(definition, wanted, secrets);
    },
    async execute(run, { clusterId, expectedRevision, fileText, secrets }, parts) {
      const { revision, definition } = await parts.definitions.load(clusterId);
      requireRevision(revision, expectedRevision);
      const { file, wanted } = checkImport(
        definition,
        fileText,
        parts.around(definition),
        parts.stateOf(clusterId),
      );
      const reason = revisionReason("revised.imported", {
        revision: file.revision,
        name: file.definition.name,
      });
      await changeDefinition(run, parts, clusterId, reason, () => wanted, secrets);
    },
  },
};
