import type { PublishReport } from "@/server/live/published-report";

export const publishFolders: PublishReport = ({ syncedFolders, watchedPaths }, blind) => ({
  ...(syncedFolders && {
    syncedFolders: syncedFolders.map((each) => ({ ...each, conflicts: { ...each.conflicts, newest: [] } })),
  }),
  ...(watchedPaths && {
    watchedPaths: watchedPaths.map(({ path, digest }) => ({ path, digest: digest && blind(digest) })),
  }),
});
