import type { FeatureLifecycle } from "@/server/operations/engine/commander";

export const databaseLifecycle: FeatureLifecycle = {
  addNode: { nothing: "UNWRITTEN" },
  evictNode: { nothing: "UNWRITTEN" },
  replaceServer: { nothing: "UNWRITTEN" },
  changeAddresses: { nothing: "UNWRITTEN" },
  maintenance: { nothing: "UNWRITTEN" },
  destroy: { nothing: "UNWRITTEN" },
  release: { nothing: "UNWRITTEN" },
  deleteApplication: { nothing: "UNWRITTEN" },
};
