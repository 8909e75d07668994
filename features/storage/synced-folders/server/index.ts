import { folderHandlers } from "@/features/storage/synced-folders/server/compare-folder";
import { folderOperations } from "@/features/storage/synced-folders/server/folder-operations";
import {
  folderTroubles,
  syncedFoldersPart,
  watchedPathsPart,
} from "@/features/storage/synced-folders/server/folder-state";
import { folderLifecycle } from "@/features/storage/synced-folders/server/lifecycle";
import { folderVersionHandlers } from "@/features/storage/synced-folders/server/list-versions";
import { publishFolders } from "@/features/storage/synced-folders/server/publish-folders";
import type { FeatureServer } from "@/server/feature-server";

export const folderServer = {
  handlers: (parts) => ({ ...folderHandlers(parts), ...folderVersionHandlers(parts) }),
  operations: folderOperations,
  states: { syncedFolders: syncedFoldersPart, watchedPaths: watchedPathsPart },
  troubles: [folderTroubles],
  lifecycles: { folder: folderLifecycle },
  publishReport: publishFolders,
} as const satisfies FeatureServer;
