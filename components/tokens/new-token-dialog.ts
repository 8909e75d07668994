import { lazyDialog } from "@/components/verbs/lazy-dialog";

export const newTokenDialog = lazyDialog("new-token", () =>
  import("@/components/tokens/new-token").then((m) => m.NewToken),
);
