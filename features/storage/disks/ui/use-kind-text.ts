"use client";
import { useCallback } from "react";
import { useTranslations } from "use-intl";
import type { StorageRow } from "@/features/storage/disks/model/storage-row";

const kinds = ["disk", "part", "lvm", "mpath", "loop", "drbd", "crypt"] as const;

/** What a disk is, what it is on, and where it cannot be written: "Partition on sda, read-only". */
export function useKindText(): (row: StorageRow) => string {
  const t = useTranslations("storage");
  return useCallback(
    ({ type, on, readOnlyOn, seenBy }) => {
      const known = kinds.find((kind) => kind === type);
      // Others, such as raid1, by the kernel's own word.
      const kind = known ? t(`kind.${known}`) : (type ?? "");
      const made = on.length > 0 ? t("madeOf", { kind, disks: on.join(", ") }) : kind;
      if (readOnlyOn.length === 0) return made;
      const isEverywhere = readOnlyOn.length === seenBy.length;
      return t(isEverywhere ? "readOnly" : "readOnlyOn", { kind: made, nodes: readOnlyOn.join(", ") });
    },
    [t],
  );
}
