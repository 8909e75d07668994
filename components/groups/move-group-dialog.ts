import { lazyDialog } from "@/components/verbs/lazy-dialog";

export const moveGroupDialog = lazyDialog("move-group", () =>
  import("@/components/groups/move-group").then((m) => m.MoveGroup),
);
