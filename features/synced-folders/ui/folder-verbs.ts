import { clusterReady } from "@/components/verbs/availability";
import type { Verb } from "@/components/verbs/verb";
import { clusterDialog } from "@/components/verbs/verb-actions";

export const folderVerbs: readonly Verb[] = [
  {
    id: "synchronise-folder",
    label: "syncedFolders.verbs.synchronise-folder",
    asks: "folder.synchronise",
    on: ["cluster", "storage"],
    section: "state",
    menus: { cluster: { endOf: "more" } },
    unavailable: clusterReady,
    run: clusterDialog("synchronise-folder", () =>
      import("@/features/synced-folders/ui/folder-form").then((m) => m.FolderForm),
    ),
  },
  {
    id: "watch-files",
    label: "syncedFolders.verbs.watch-files",
    asks: "folder.watch",
    on: ["cluster", "storage"],
    section: "state",
    menus: { cluster: { endOf: "more" } },
    unavailable: clusterReady,
    run: clusterDialog("watch-files", () =>
      import("@/features/synced-folders/ui/watch-form").then((m) => m.WatchForm),
    ),
  },
];
