"use client";
import { useTranslations } from "use-intl";
import { resyncSize, sizeOfNext } from "@/features/storage/snapshots/model/room";
import type { SnapshotDisk } from "@/features/storage/snapshots/protocol";

/** Appears if snapshots with these settings may not survive the resync after a crash. */
export function ResyncWarning({ stores, settings }: Pick<SnapshotDisk, "stores" | "settings">) {
  const t = useTranslations("snapshots.settings");
  const store = stores.find((each) => sizeOfNext(each, settings, "manual") < resyncSize(each));
  if (!store) return null;
  return (
    <p role="status" className="rounded-md border border-warn bg-warn-soft p-2">
      {t("tooSmall", {
        node: store.node,
        size: sizeOfNext(store, settings, "manual"),
        needed: resyncSize(store),
      })}
    </p>
  );
}
