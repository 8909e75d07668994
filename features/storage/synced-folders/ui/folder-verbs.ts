import { clusterReady } from "@/components/verbs/availability";
import { lazyDialog } from "@/components/verbs/lazy-dialog";
import { inCluster, type Verb } from "@/components/verbs/verb";
import { clusterDialog } from "@/components/verbs/verb-actions";
import type { Target } from "@/components/verbs/verb-target";
import { openDecisions } from "@/features/storage/synced-folders/model/open-decisions";
import { applicationWith } from "@/protocol/application";

const chooseCopy = lazyDialog("choose-folder-copy", () =>
  import("@/features/storage/synced-folders/ui/choose-folder-copy").then((m) => m.ChooseFolderCopy),
);

const review = lazyDialog("review-folder", () =>
  import("@/features/storage/synced-folders/ui/review-folder").then((m) => m.ReviewFolder),
);

/** The chosen folder if it asks. If none is chosen, the cluster's first one that does. */
const askingFolder = ({ cluster, place }: Target): string | undefined =>
  cluster?.syncedFolders.find(
    (each) => (place?.kind !== "resource" || each.resource === place.name) && openDecisions(each).length > 0,
  )?.resource;

/** The first of the group's folders that needs a choice. */
function waitingFolder({ cluster, place }: Target): string | undefined {
  if (!cluster || place?.kind !== "group") return undefined;
  return applicationWith(cluster.applications, place.name)?.dataSets.find(
    ({ kind, needsChoice }) => kind === "folder" && needsChoice,
  )?.resource;
}

export const folderVerbs: readonly Verb[] = [
  {
    id: "synchronise-folder",
    label: "syncedFolders.verbs.synchronise-folder",
    asks: "folder.synchronise",
    on: ["cluster", "storage"],
    section: "state",
    unavailable: clusterReady,
    run: clusterDialog("synchronise-folder", () =>
      import("@/features/storage/synced-folders/ui/folder-form").then((m) => m.FolderForm),
    ),
  },
  {
    id: "choose-folder-copy",
    label: "syncedFolders.verbs.choose-folder-copy",
    asks: "folder.choose-copy",
    on: ["group"],
    section: "state",
    concerns: ({ cluster, place }) =>
      place?.kind === "group" && Boolean(cluster?.syncedFolders.some(({ group }) => group === place.name)),
    unavailable: (target) => clusterReady(target) ?? (waitingFolder(target) ? null : "data-agrees"),
    run: (target) => {
      if (target.place?.kind !== "group") return null;
      const { clusterId, name } = target.place;
      return { do: "dialog", dialog: chooseCopy({ clusterId, resource: waitingFolder(target) ?? name }) };
    },
  },
  {
    id: "review-folder",
    label: "syncedFolders.verbs.review-folder",
    asks: "folder.answer",
    on: inCluster,
    section: "state",
    menus: { storage: { endOf: "more" } },
    unavailable: (target) => clusterReady(target) ?? (askingFolder(target) ? null : "data-agrees"),
    run: (target) =>
      target.cluster && {
        do: "dialog",
        dialog: review({ clusterId: target.cluster.id, resource: askingFolder(target) ?? "" }),
      },
  },
  {
    id: "watch-files",
    label: "syncedFolders.verbs.watch-files",
    asks: "folder.watch",
    on: ["cluster", "storage"],
    section: "state",
    unavailable: clusterReady,
    run: clusterDialog("watch-files", () =>
      import("@/features/storage/synced-folders/ui/watch-form").then((m) => m.WatchForm),
    ),
  },
];
