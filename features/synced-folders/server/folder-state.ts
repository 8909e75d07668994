import { foldersOf, watchedPathsOf } from "@/features/synced-folders/compiler/folders";
import { isBehind } from "@/features/synced-folders/model/is-behind";
import type { SyncedFolder, WatchedPath } from "@/features/synced-folders/protocol";
import { phrase } from "@/protocol/phrase";
import type { FindTrouble } from "@/server/attention/situation";
import type { StatePart } from "@/server/clusters/state-parts";

export const syncedFoldersPart: StatePart<SyncedFolder[]> = (definition, { nodes }) => {
  const state = foldersOf(definition).map(({ id, ...folder }): SyncedFolder => {
    const reports = nodes.map(({ host, definition: { name: node } }) => ({
      node,
      report: host?.syncedFolders?.find((each) => each.id === id),
    }));
    // Just after a move, the reports of both nodes can claim the folder.
    const [first, second] = reports.filter(({ report }) => report?.copies.length);
    const active = second ? undefined : first;
    return {
      ...folder,
      active: active?.node ?? null,
      copies: reports
        .filter((each) => active && each !== active)
        .map(
          ({ node }) =>
            active?.report?.copies.find((copy) => copy.node === node) ?? {
              node,
              behindSeconds: null,
              problem: phrase("reason.folder-new-node"),
            },
        ),
      conflicts: reports.flatMap(({ node, report }) =>
        report?.conflicts.count ? [{ node, ...report.conflicts }] : [],
      ),
    };
  });
  return {
    state,
    degraded: null,
    nextFailureCosts: state.some(({ copies, settings }) => copies.some((copy) => isBehind(copy, settings))),
  };
};

export const watchedPathsPart: StatePart<WatchedPath[]> = (definition, { nodes }) => ({
  degraded: null,
  state: watchedPathsOf(definition).map(({ group, path }) => {
    const digests = nodes.flatMap(
      ({ host }) => host?.watchedPaths?.find((each) => each.path === path)?.digest ?? [],
    );
    if (new Set(digests).size > 1) return { group, path, state: "differs" };
    return { group, path, state: digests.length === nodes.length ? "equal" : "unknown" };
  }),
});

/** Time for a resource that has just started to appear in its node's report. */
const REPORTED_WITHIN_MS = 60_000;

export const folderTroubles: FindTrouble = ({ cluster, now }) => {
  const folders = cluster.syncedFolders.flatMap(({ resource: name, settings, active, copies, conflicts }) => {
    const path = settings.directory;
    const resource = cluster.resources[name];
    const isSilent =
      !active && resource?.state === "online" && now - (resource.since ?? now) > REPORTED_WITHIN_MS;
    const phrases = [
      ...(isSilent ? [phrase("attention.folder-silent", { path })] : []),
      ...copies
        .filter((copy) => isBehind(copy, settings))
        .flatMap(({ node, problem }) => [
          phrase("attention.folder-behind", { path, node }),
          ...(problem ? [problem] : []),
        ]),
    ];
    const about = { kind: "resource", name } as const;
    return [
      { kind: "folder-behind", about, phrases },
      {
        kind: "folder-conflicts",
        about,
        phrases: conflicts.map(({ node }) => phrase("attention.folder-conflicts", { path, node })),
      },
    ] as const;
  });
  const differing = cluster.watchedPaths.filter(({ state }) => state === "differs");
  const groups = [...new Set(differing.map(({ group }) => group))].map((name) => {
    const phrases = differing
      .filter(({ group }) => group === name)
      .map(({ path, group }) => phrase("attention.files-differ", { path, group }));
    return { kind: "files-differ", about: { kind: "group", name }, phrases } as const;
  });
  return [...folders, ...groups].flatMap(({ phrases: [first, ...causes], ...item }) =>
    first
      ? [{ ...item, level: "at-risk", phrase: first, causes, since: null, remedies: [{ do: "storage" }] }]
      : [],
  );
};
