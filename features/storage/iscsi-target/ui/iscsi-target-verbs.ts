import { clusterReady } from "@/components/verbs/availability";
import type { Verb } from "@/components/verbs/verb";
import { clusterDialog } from "@/components/verbs/verb-actions";

export const targetVerbs: readonly Verb[] = [
  {
    id: "new-iscsi-target",
    label: "iscsiTarget.verbs.new-iscsi-target",
    asks: "iscsi-target.create",
    on: ["cluster", "storage"],
    section: "make",
    unavailable: clusterReady,
    run: clusterDialog("new-iscsi-target", () =>
      import("@/features/storage/iscsi-target/ui/new-target").then((m) => m.NewTarget),
    ),
  },
];
