import { lazyDialog } from "@/components/dialogs/lazy-dialog";
import { clusterReady } from "@/components/verbs/availability";
import type { Verb } from "@/components/verbs/verb";
import { clusterDialog } from "@/components/verbs/verb-actions";

const chooseCopy = lazyDialog("choose-folder-copy", () =>
  import("@/features/synced-folders/ui/choose-folder-copy").then((m) => m.ChooseFolderCopy),
);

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
    id: "choose-folder-copy",
    label: "syncedFolders.verbs.choose-folder-copy",
    asks: "folder.choose-copy",
    on: ["resource"],
    section: "state",
    unavailable: (target) => {
      const { cluster, place } = target;
      const needsChoice = Object.values(cluster?.applications ?? {})
        .flatMap(({ dataSets }) => dataSets)
        .some(
          (each) =>
            each.kind === "folder" &&
            each.needsChoice &&
            place?.kind === "resource" &&
            each.resource === place.name,
        );
      return clusterReady(target) ?? (needsChoice ? null : "data-agrees");
    },
    run: ({ place }) =>
      place?.kind === "resource"
        ? { do: "dialog", dialog: chooseCopy({ clusterId: place.clusterId, resource: place.name }) }
        : null,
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
