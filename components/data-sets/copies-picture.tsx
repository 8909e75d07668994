"use client";
import { HardDrive } from "lucide-react";
import { useLocale, useTranslations } from "use-intl";
import { useKindText } from "@/components/applications/use-kind-text";
import { CopyLinkLine } from "@/components/data-sets/copy-link-line";
import { type DataItem, primaryOf } from "@/components/data-sets/data-items";
import { SpaceMeter } from "@/components/data-sets/space-meter";
import { useInstant } from "@/components/i18n/use-instant";
import { StateBadge } from "@/components/state/state-badge";
import { classNames } from "@/components/ui/class-names";
import { sizeText } from "@/components/ui/size-text";
import { dataKinds } from "@/features/ui-data";
import type { DataCopy, DataSet } from "@/protocol/application";
import { vouchedStanding } from "@/protocol/application-health";
import type { ClusterState } from "@/protocol/console-state";

interface Props {
  cluster: ClusterState;
  item: DataItem;
}

/** What kind of data it is, with its icon. */
export function DataKindText({ item: { kind, application } }: Pick<Props, "item">) {
  const kindText = useKindText();
  const Icon = dataKinds[kind]?.icon ?? HardDrive;
  return (
    <span className="inline-flex items-center gap-1.5 whitespace-nowrap">
      <Icon size={14} className="text-ink-soft" aria-hidden />
      {kindText({ kinds: [kind], product: dataKinds[kind]?.isNamedByProduct ? application.product : null })}
    </span>
  );
}

/** The copies of a disk, database or folder, and the link from the newest one to each other. */
export function CopiesPicture({ cluster, item }: Props) {
  const t = useTranslations("applicationData.picture");
  return (
    <figure data-copies={item.resource} className="flex max-w-4xl flex-col gap-1.5">
      <figcaption className="flex flex-wrap items-center gap-x-2">
        <DataKindText item={item} />
        <code className="select-text break-all font-mono text-ink-soft text-xs">{item.directory}</code>
      </figcaption>
      {item.dataSets.length === 0 ? <p className="text-ink-soft">{t("noCopies")}</p> : null}
      {item.dataSets.map((dataSet, volume) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the volumes of a disk have only numbers
        <Copies key={volume} cluster={cluster} item={item} dataSet={dataSet} />
      ))}
    </figure>
  );
}

function Copies({ cluster, item, dataSet }: Props & { dataSet: DataSet }) {
  const primary = primaryOf(cluster, item);
  const { copies } = dataSet;
  const first =
    copies.find(({ place }) => place === primary) ??
    copies.find(({ standing }) => standing === "newest") ??
    copies[0];
  if (!first) return null;
  const box = (copy: DataCopy) => <CopyBox cluster={cluster} item={item} copy={copy} primary={primary} />;
  return (
    <div className="grid gap-y-2 md:grid-cols-3">
      <div style={{ gridRow: `span ${Math.max(1, copies.length - 1)}` }}>{box(first)}</div>
      {copies
        .filter((copy) => copy !== first)
        .map((copy) => (
          <div key={copy.place} className="grid md:col-span-2 md:grid-cols-2">
            <CopyLinkLine
              standing={primary ? vouchedStanding(cluster, copy) : "absent"}
              link={
                dataSet.isShared ? "shared" : dataKinds[item.kind]?.link?.(cluster, item.resource, copy.place)
              }
            />
            {box(copy)}
          </div>
        ))}
    </div>
  );
}

function CopyBox({ cluster, item, copy, primary }: Props & { copy: DataCopy; primary: string | null }) {
  const t = useTranslations("applicationData");
  const roles = useTranslations("dashboard.role");
  const instant = useInstant();
  const locale = useLocale();
  const standing = vouchedStanding(cluster, copy);
  const { place, isPresent, behindSince, behindBytes } = copy;
  const notes = [
    !isPresent && t("copy.missing"),
    behindSince !== null && t("picture.behindSince", { at: instant(behindSince) }),
    behindBytes && t("copy.lacks", { size: sizeText(behindBytes, locale) }),
  ].filter(Boolean);
  return (
    <div
      data-copy={place}
      className={classNames(
        "flex h-full min-h-16 flex-col justify-between gap-1.5 rounded-md border border-line-strong bg-raised p-2",
        standing === "unknown" && "border-dashed",
      )}
    >
      <span className="flex flex-wrap items-center gap-x-2">
        <strong className="break-all">{place}</strong>
        <span className="mr-auto text-ink-soft">
          {primary && standing !== "absent" ? roles(place === primary ? "primary" : "standby") : null}
        </span>
        <StateBadge kind="copy" state={standing} />
      </span>
      {notes.length > 0 ? <span className="text-ink-soft text-xs">{notes.join(" · ")}</span> : null}
      {standing === "absent" ? null : <SpaceMeter clusterId={cluster.id} item={item} node={place} />}
    </div>
  );
}
