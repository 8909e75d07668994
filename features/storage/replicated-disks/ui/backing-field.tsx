"use client";
import { useQuery } from "@tanstack/react-query";
import { useEffect } from "react";
import { useLocale, useTranslations } from "use-intl";
import { callApi } from "@/components/console/api-client";
import { usePhrase } from "@/components/i18n/use-phrase";
import { Field, Select } from "@/components/ui/field";
import { sizeText } from "@/components/ui/size-text";
import type { DiskOffer } from "@/features/storage/replicated-disks/model/empty-disks";
import { placeName } from "@/features/storage/replicated-disks/model/space-names";
import type { SpacePlace } from "@/features/storage/replicated-disks/protocol-space";
import { toProblem } from "@/protocol/problem";

/** A disk, or free space. `bytes`: the most that it holds. */
export interface BackingChoice {
  key: string;
  request: { device: string; place?: never } | { place: SpacePlace; device?: never };
  bytes: number;
  isOnInstanceStore?: boolean;
}

interface Props {
  clusterId: string;
  node: string;
  label: string;
  /** Shown if there is nothing to choose. */
  none: string;
  disks: readonly DiskOffer[];
  /** Free space of at least this size is offered too; null: only disks are. */
  spaceBytes: number | null;
  value: BackingChoice | undefined;
  onChange(choice: BackingChoice | undefined): void;
}

/** Chooses what a node's copy lies on: disks first, then volume groups, then files. */
export function BackingField({ clusterId, node, label, none, disks, spaceBytes, value, onChange }: Props) {
  const t = useTranslations("replicatedDisks");
  const text = usePhrase();
  const locale = useLocale();
  const { data, error, isLoading } = useQuery({
    queryKey: ["disk-space", clusterId, node],
    queryFn: ({ signal }) =>
      callApi("findDiskSpace", { params: { id: clusterId, name: node }, signal, seconds: 70 }),
    retry: false,
    gcTime: 0,
  });
  const spaces = (data?.spaces ?? []).filter(
    ({ freeBytes }) => spaceBytes !== null && freeBytes >= spaceBytes,
  );
  const choices = [
    ...disks.map(({ device, name, ...disk }) => ({
      ...disk,
      key: device,
      request: { device },
      text: `${name} (${sizeText(disk.bytes, locale)})`,
    })),
    ...spaces.map(({ place, freeBytes }) => ({
      key: `${place.kind}:${placeName(place)}`,
      request: { place },
      bytes: freeBytes,
      text: t(`space.${place.kind}`, { place: placeName(place), size: sizeText(freeBytes, locale) }),
    })),
  ];
  const isGone = value !== undefined && !isLoading && !choices.some(({ key }) => key === value.key);
  useEffect(() => {
    if (isGone) onChange(undefined);
  }, [isGone, onChange]);
  const problem = error && toProblem(error);
  const unknown = problem && t("space.unknown", { why: text({ ...problem, fallback: problem.message }) });
  const device = value?.request.device;
  return (
    <Field
      label={label}
      hint={device ? <span className="break-all">{device}</span> : isLoading ? t("space.searching") : unknown}
      error={choices.length === 0 && (data || spaceBytes === null) ? none : null}
      required
    >
      <Select
        value={value?.key ?? ""}
        onChange={(event) => onChange(choices.find(({ key }) => key === event.target.value))}
      >
        <option value="" disabled>
          {t("create.choose")}
        </option>
        {choices.map((choice) => (
          <option key={choice.key} value={choice.key}>
            {choice.text}
          </option>
        ))}
      </Select>
    </Field>
  );
}

export function BackingWarnings({ choices }: { choices: readonly BackingChoice[] }) {
  const t = useTranslations("replicatedDisks");
  return (
    <>
      {choices.some(({ isOnInstanceStore }) => isOnInstanceStore) ? (
        <p role="alert" className="text-bad">
          {t("create.instanceStore")}
        </p>
      ) : null}
      {choices.some(({ request }) => request.place?.kind === "file") ? (
        <p role="alert" className="rounded-md border border-warn bg-warn-soft p-3">
          {t("space.fileCost")}
        </p>
      ) : null}
    </>
  );
}
