import type { FindClaims } from "@/compiler/applications/claim";
import { foldersOf } from "@/features/storage/synced-folders/compiler/folders";

/** The nodes' records describe one directory, so another directory needs a new folder. */
export const folderClaims: FindClaims = (definition) =>
  foldersOf(definition).map(({ id, group, resource, settings }) => ({
    kind: "folder",
    id,
    groups: [group],
    data: resource,
    notedUnder: [group],
    startsEmpty: true,
    essentials: { [`directory ${settings.directory}`]: resource },
  }));
