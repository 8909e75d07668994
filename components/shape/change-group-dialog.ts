import { lazyDialog } from "@/components/verbs/lazy-dialog";

export const changeGroupDialog = lazyDialog("change-group", () =>
  import("@/components/shape/change-group").then((m) => m.ChangeGroup),
);
