import type { FeatureLifecycle } from "@/server/operations/engine/commander";

const nothing = {
  nothing: "A template only adds resources. Packages and files on the nodes are the administrator's.",
};

export const templateLifecycle: FeatureLifecycle = {
  addNode: nothing,
  evictNode: nothing,
  cleanEvictedServer: nothing,
  replaceServer: nothing,
  changeAddresses: nothing,
  maintenance: nothing,
  destroy: nothing,
  release: nothing,
  restoreApplication: nothing,
  deleteApplication: nothing,
};
