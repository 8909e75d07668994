"use client";
import { useMemo } from "react";
import { useLocale, useTranslations } from "use-intl";
import { useConsole } from "@/components/console/use-console";
import { type Cell, makeRow, type ObjectRow } from "@/components/list/object-row";
import { Badge } from "@/components/ui/badge";
import { sizeText } from "@/components/ui/size-text";
import type { Use } from "@/features/storage/disks/model/disk-use";
import type { StorageRow } from "@/features/storage/disks/model/storage-row";
import { storageRows } from "@/features/storage/disks/model/storage-rows";
import { DiskUsers } from "@/features/storage/disks/ui/disk-users";
import { SeeingNodes } from "@/features/storage/disks/ui/seeing-nodes";
import { useFenceDisks } from "@/features/storage/disks/ui/use-fence-disks";
import { useKindText } from "@/features/storage/disks/ui/use-kind-text";
import type { ClusterState } from "@/protocol/console-state";

/** The disks of a cluster as rows of a list. */
export function useStorageRows(cluster: ClusterState): readonly ObjectRow[] {
  const t = useTranslations("storage");
  const locale = useLocale();
  const kindText = useKindText();
  const servers = useConsole((state) => state.servers);
  const fenceDisks = useFenceDisks(cluster);
  return useMemo(() => {
    const unknown = (): Cell => ({
      value: t("use.unknown"),
      show: () => <Badge tone="unknown">{t("use.unknown")}</Badge>,
    });
    const bytes = (value: number | null): Cell =>
      value === null ? unknown() : { value, show: () => sizeText(value, locale) };
    const userText = (use: Use): string => {
      if (use.kind === "unknown") return [t("use.unknown"), ...use.possibly.map(userText)].join(" ");
      return "name" in use ? use.name : t(`use.${use.kind}`);
    };
    const cellsOf = (row: StorageRow): ObjectRow["cells"] => {
      const [mount] = row.mounts;
      const isSeen = row.seenBy.length > 0;
      return {
        disk: { value: isSeen ? joined(row.seenBy.map(({ name }) => name)) : joined(row.names) },
        seenBy: {
          value: isSeen
            ? joined(row.seenBy.map(({ node }) => node))
            : t(row.missing ? "noNode" : "use.unknown"),
          show: () => <SeeingNodes nodes={cluster.nodes} row={row} />,
        },
        usedBy: {
          value: joined(row.uses.map(userText)),
          show: () => <DiskUsers clusterId={cluster.id} uses={row.uses} />,
        },
        size: bytes(row.size),
        free: mount ? bytes(mount.free) : { value: null },
        mountPoint: { value: joined(row.mounts.map(({ mountPoint }) => mountPoint)) || null },
        content: row.content === null ? unknown() : { value: row.content || null },
        kind: row.type === null ? unknown() : { value: kindText(row) },
        // All of them are found by the filter; the first says most.
        persistentName: {
          value: row.names.join(" ") || null,
          show: () => (row.names.length > 0 ? <span title={row.names.join("\n")}>{row.names[0]}</span> : "–"),
        },
      };
    };
    return storageRows(cluster, servers ?? {}, fenceDisks).map((row) => makeRow(row.key, null, cellsOf(row)));
  }, [cluster, servers, fenceDisks, t, locale, kindText]);
}

const joined = (texts: readonly string[]): string => [...new Set(texts)].join(", ");
