import { foldersOf, withSafetySettings } from "@/features/storage/synced-folders/compiler/folders";
import type { FolderSettings } from "@/features/storage/synced-folders/protocol";
import { SAFETY_SETTINGS } from "@/features/storage/synced-folders/protocol-safety";
import type { Definition } from "@/protocol/definition";

/** The folders that both definitions have. */
function sharedFolders(before: Definition, after: Definition) {
  const known = new Map(foldersOf(before).map(({ id, settings }) => [id, settings]));
  return foldersOf(after).flatMap(({ id, resource, settings: next }) => {
    const old = known.get(id);
    return old ? [{ resource, old, next }] : [];
  });
}

/** The nodes then delete the old versions that are over the new limit. */
export const keepsFewerVersions = (before: Definition, after: Definition): boolean =>
  sharedFolders(before, after).some(
    ({ old, next }) => next.keepDays < old.keepDays || next.keepMib < old.keepMib,
  );

/** A round that waits for an answer may then go on without one. */
export const asksLess = (before: Definition, after: Definition): boolean =>
  sharedFolders(before, after).some(({ old, next }) => next.askPercent > old.askPercent);

/** An earlier or imported definition with today's limits. */
export const withFolderLimitsOf = (now: Definition, wanted: Definition): Definition =>
  sharedFolders(now, wanted)
    .filter(({ old, next }) => SAFETY_SETTINGS.some((name) => old[name] !== next[name]))
    .reduce((rest, { resource, old }) => withSafetySettings(rest, resource, old), wanted);

/** The definition with the limits that `folder.synchronise` asks for, if the folder exists. */
export function withRequestedFolderLimits(now: Definition, asked: Partial<FolderSettings>): Definition {
  const known = foldersOf(now).find(({ settings }) => settings.directory === asked.directory);
  return known ? withSafetySettings(now, known.resource, { ...known.settings, ...asked }) : now;
}
