import { always, clusterReady } from "@/components/verbs/availability";
import { inCluster, type Verb } from "@/components/verbs/verb";
import { clusterDialog } from "@/components/verbs/verb-actions";

export const definitionFileVerbs: readonly Verb[] = [
  {
    id: "export-definition",
    label: "definitionFile.verbs.export-definition",
    asks: null,
    on: inCluster,
    section: "look",
    menus: { cluster: { endOf: "definition" }, file: { endOf: "more" } },
    unavailable: always,
    run: clusterDialog("export-definition", () =>
      import("@/features/definition-file/ui/export-definition").then((m) => m.ExportDefinition),
    ),
  },
  {
    id: "import-definition",
    label: "definitionFile.verbs.import-definition",
    asks: "definition.import",
    on: inCluster,
    section: "state",
    menus: { cluster: { endOf: "definition" }, file: { endOf: "more" } },
    unavailable: clusterReady,
    run: clusterDialog("import-definition", () =>
      import("@/features/definition-file/ui/import-definition").then((m) => m.ImportDefinition),
    ),
  },
];
