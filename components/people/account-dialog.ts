import { lazyDialog } from "@/components/verbs/lazy-dialog";

export const accountDialog = lazyDialog("account", () =>
  import("@/components/people/account").then((m) => m.Account),
);
