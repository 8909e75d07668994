"use client";
import { useTranslations } from "use-intl";
import { mountedDisks } from "@/components/console/mounted-disks";
import { useConsole } from "@/components/console/use-console";
import { useNameError } from "@/components/forms/use-name-error";
import { Choice } from "@/components/ui/choice";
import { Checkbox, Field, Input } from "@/components/ui/field";
import { holdsNoNumber, NumberField } from "@/components/ui/number-field";
import { type Plan, SIZE_MIB, SSH_PORT } from "@/features/service-protection/protocol";
import { LastCopyField } from "@/features/service-protection/ui/last-copy-field";
import { HostingNote } from "@/features/ui-forms";
import type { ClusterState } from "@/protocol/console-state";
import { DISK_NAME_MAX } from "@/protocol/disk-paths";
import { findNetworks } from "@/protocol/find-networks";
import { ipAddressSchema, objectNameSchema } from "@/protocol/names";
import type { RequestOf } from "@/protocol/operation";

export type Destination = Pick<
  RequestOf<"service.protect">,
  "disk" | "address" | "sizeMib" | "encrypt" | "sshPort" | "lastCopySeconds"
> & { name: string; store?: Plan["store"] };

/** With a space, which no name of a disk has. */
const NEW_STORES = new Map<string, Plan["store"] | undefined>([
  ["the best", undefined],
  ["a disk", "disk"],
  ["a folder", "folder"],
]);

interface Props {
  cluster: ClusterState | null;
  /** The servers of a cluster that is still to be made. */
  serverIds: readonly string[];
  destination: Destination;
  onChange: (destination: Destination) => void;
}

/** The resources that mount cluster disks which nothing uses. */
export const freeDisks = (cluster: ClusterState | null): string[] =>
  mountedDisks(cluster)
    .filter(({ group }) => cluster?.groups[group ?? ""]?.resources.length === 1)
    .map(({ name }) => name);

export const takenNames = (cluster: ClusterState | null): string[] =>
  Object.keys({ ...cluster?.groups, ...cluster?.resources });

export const isComplete = (destination: Destination, cluster: ClusterState | null): boolean =>
  ipAddressSchema.nullable().safeParse(destination.address).success &&
  !holdsNoNumber(destination) &&
  (destination.disk !== null ||
    (objectNameSchema.safeParse(destination.name).success &&
      !takenNames(cluster).includes(destination.name)));

export function DestinationPage({ cluster, serverIds, destination, onChange }: Props) {
  const t = useTranslations("serviceProtection.destination");
  const nameError = useNameError();
  const servers = useConsole((state) => state.servers) ?? {};
  const { disk, address, name, store, sshPort, sizeMib, lastCopySeconds } = destination;
  const change = (changes: Partial<Destination>) => onChange({ ...destination, ...changes });
  const networks = cluster
    ? Object.values(cluster.networks).filter(({ enabled, role }) => enabled && role !== "private")
    : findNetworks(serverIds.flatMap((id) => servers[id] ?? []));
  const subnets = cluster?.cloud?.range ?? networks.map(({ subnet }) => subnet).join(", ");
  const isReplicated = disk === null || cluster?.resources[disk]?.parameters.device?.startsWith("/dev/drbd");
  return (
    <>
      <Field label={t("address")} hint={t("addressHint", { subnets })} required={address !== null}>
        <Input
          value={address ?? ""}
          disabled={address === null}
          autoComplete="off"
          onChange={(event) => change({ address: event.target.value.trim() })}
        />
      </Field>
      <Checkbox
        label={t("noAddress")}
        checked={address === null}
        onChange={(event) => change({ address: event.target.checked ? null : "" })}
      />
      {cluster ? null : <HostingNote />}
      <Choice
        label={t("disk")}
        hint={t(
          disk === null && store !== "disk" ? (store ?? "best") : isReplicated ? "replicated" : "shared",
        )}
        options={[...freeDisks(cluster), ...NEW_STORES.keys()]}
        textOf={(option) => cluster?.resources[option]?.group ?? t(`new.${NEW_STORES.get(option) ?? "best"}`)}
        value={disk ?? (store ? `a ${store}` : "the best")}
        onChange={(option) =>
          change({
            disk: NEW_STORES.has(option) ? null : option,
            store: NEW_STORES.get(option),
            sshPort: undefined,
            sizeMib: undefined,
          })
        }
      />
      {disk === null ? (
        <>
          <Field label={t("name")} error={nameError(name, takenNames(cluster))} required>
            <Input
              value={name}
              maxLength={DISK_NAME_MAX}
              autoComplete="off"
              onChange={(event) => change({ name: event.target.value.trim() })}
            />
          </Field>
          {store === "folder" ? (
            <NumberField
              {...SSH_PORT}
              label={t("sshPort")}
              error={t("sizeError", SSH_PORT)}
              value={sshPort ?? 22}
              onChange={(port) => change({ sshPort: port })}
            />
          ) : (
            <Checkbox
              label={t("ownSize")}
              checked={sizeMib !== undefined}
              onChange={(event) => change({ sizeMib: event.target.checked ? 1024 : undefined })}
            />
          )}
        </>
      ) : null}
      {sizeMib === undefined ? null : (
        <NumberField
          {...SIZE_MIB}
          label={t("size")}
          error={t("sizeError", SIZE_MIB)}
          value={sizeMib}
          onChange={(size) => change({ sizeMib: size })}
        />
      )}
      <LastCopyField value={lastCopySeconds} onChange={(seconds) => change({ lastCopySeconds: seconds })} />
    </>
  );
}
