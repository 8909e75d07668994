import { lazyDialog } from "@/components/verbs/lazy-dialog";

export const adoptClusterDialog = lazyDialog("adopt-cluster", () =>
  import("@/components/adopt/adopt-cluster").then((m) => m.AdoptCluster),
);
