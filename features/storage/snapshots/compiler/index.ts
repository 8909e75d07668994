import type { FeatureCompiler } from "@/compiler/feature-compiler";
import { changesExport, withExportsOf } from "@/features/storage/snapshots/compiler/export-settings";

export const snapshotCompiler = {
  keepFacts: withExportsOf,
  outcomes: { "export-snapshots": changesExport },
} as const satisfies FeatureCompiler;
