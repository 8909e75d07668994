"use client";
import { useLocale, useTranslations } from "use-intl";
import { useCluster } from "@/components/console/use-console";
import { OperationForm } from "@/components/dialogs/operation-form";
import { useInstant } from "@/components/i18n/use-instant";
import { sizeText } from "@/components/ui/size-text";
import { enlargedSize } from "@/features/storage/snapshots/model/room";

export function EnlargeSnapshot(named: {
  clusterId: string;
  resource: string;
  node: string;
  snapshot: string;
}) {
  const t = useTranslations("snapshots.enlarge");
  const locale = useLocale();
  const instant = useInstant();
  const store = useCluster(named.clusterId)
    ?.snapshotDisks.find(({ resource }) => resource === named.resource)
    ?.stores.find(({ node }) => node === named.node);
  const snapshot = store?.snapshots.find(({ name }) => name === named.snapshot);
  const sizeMib = store && snapshot && enlargedSize(store, snapshot);
  return (
    <OperationForm
      title={t("title", { disk: named.resource })}
      action={t("action")}
      draft={sizeMib ? { type: "snapshot.enlarge", ...named } : null}
    >
      <p>
        {sizeMib && snapshot.room
          ? t("text", {
              at: instant(snapshot.at),
              node: named.node,
              from: sizeText(snapshot.room.bytes, locale),
              to: sizeText(sizeMib * 1024 ** 2, locale),
            })
          : t("nothing")}
      </p>
    </OperationForm>
  );
}
