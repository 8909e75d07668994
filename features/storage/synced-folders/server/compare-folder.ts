import { foldersOf, watchedPathsOf } from "@/features/storage/synced-folders/compiler/folders";
import { COMPARE_SECONDS, type Comparison, type Entry } from "@/features/storage/synced-folders/protocol";
import { problemError } from "@/protocol/phrase";
import type { FeatureParts } from "@/server/feature-parts";
import type { Handlers } from "@/server/http/api-routes";

const DIFFERENCES_MAX = 200;
/** Keeps the answer of an agent small. */
const LISTED_MAX = 2000;
const deadline = { deadlineSeconds: COMPARE_SECONDS };

export const folderHandlers = ({
  clusters,
  hub,
}: Pick<FeatureParts, "clusters" | "hub">): Pick<Handlers, "compareFolder"> => ({
  async compareFolder({ params, body: { path } }) {
    const { definition } = clusters.require(params.id);
    const settings = foldersOf(definition).find((each) => each.settings.directory === path)?.settings;
    if (!settings && !watchedPathsOf(definition).some((each) => each.path === path))
      throw problemError({ code: "folder.unknown", params: { path } });
    const tree = { directory: path, excludes: settings?.excludes ?? [], owners: settings?.owners ?? "names" };
    const nodes = definition.nodes.filter(({ serverId }) => hub.isConnected(serverId));
    if (nodes.length < 2) throw problemError({ code: "folder.one-node" });
    const digests = await Promise.all(
      nodes.map(({ serverId }) => hub.runTask(serverId, "folder.digest", tree, deadline)),
    );
    const count = Math.max(...digests.map((each) => each.count));
    const all = [...(digests[0]?.buckets.keys() ?? [])];
    const differing = all.filter((bucket) => differ(digests.map(({ buckets }) => buckets[bucket])));
    const buckets = differing.slice(0, Math.min(DIFFERENCES_MAX, (LISTED_MAX * all.length) / count));
    const lists =
      buckets.length === 0
        ? []
        : await Promise.all(
            nodes.map(({ serverId }) => hub.runTask(serverId, "folder.list", { ...tree, buckets }, deadline)),
          );
    const differences = differencesOf(lists.map(({ entries }) => entries));
    return {
      at: Date.now(),
      nodes: nodes.map(({ name }) => name),
      silent: definition.nodes.filter((node) => !nodes.includes(node)).map(({ name }) => name),
      count,
      differences: differences.slice(0, DIFFERENCES_MAX),
      isPartial: buckets.length < differing.length || differences.length > DIFFERENCES_MAX,
    };
  },
});

const differ = (values: unknown[]): boolean => new Set(values).size > 1;

function differencesOf(lists: Entry[][]): Comparison["differences"] {
  const byPath = lists.map((entries) => new Map(entries.map((entry) => [entry.path, entry])));
  return [...new Set(lists.flat().map(({ path }) => path))].sort().flatMap((path) => {
    const entries = byPath.map((each) => each.get(path) ?? null);
    const kind = kindOf(entries);
    const files = entries.map(
      (each) => each && { bytes: each.bytes, changedAt: each.changedAt, rights: each.rights },
    );
    return kind ? [{ path, kind, files }] : [];
  });
}

function kindOf(entries: (Entry | null)[]): Comparison["differences"][number]["kind"] | null {
  if (entries.includes(null)) return "missing";
  if (differ(entries.map((each) => each?.digest))) return "content";
  return differ(entries.map((each) => each?.rights)) ? "rights" : null;
}
