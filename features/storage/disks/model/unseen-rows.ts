import type { Claim, Named } from "@/features/storage/disks/model/claims";
import { distinct } from "@/features/storage/disks/model/disk-use";
import type { StorageRow } from "@/features/storage/disks/model/storage-row";
import { isReported } from "@/protocol/device-names";

/** Disks that the configuration names and no report has, each with all its users. */
export function unseenRows(claims: readonly Claim[], namesAreReported: boolean): StorageRow[] {
  const names = new Set(claims.flatMap(({ named }) => nameOf(named) ?? []));
  return [...names].map((name) => {
    const own = claims.filter(({ named }) => nameOf(named) === name);
    return {
      key: name,
      seenBy: [],
      names: [name],
      size: null,
      type: null,
      on: [],
      missing: namesAreReported && own.every(({ named }) => named.by === "path" && isReported(named.path)),
      content: null,
      mounts: [],
      readOnlyOn: [],
      uses: distinct(own.map(({ user }) => user)),
    };
  });
}

/** null: reports could not have it, so nothing follows from its absence. */
function nameOf(named: Named): string | null {
  switch (named.by) {
    case "path":
      return named.path;
    case "content":
      return named.text;
    case "volume-group":
      return named.volume ? `/dev/${named.group}/${named.volume}` : named.group;
    case "drbd":
    case "unknown":
      return null;
  }
}
