import { rm } from "node:fs/promises";
import { switchAtBoot } from "@/agent/host/boot-units";
import type { Executor } from "@/agent/tasks/task-context";
import { MINUTE_MS } from "@/common/time-units";
import { copyContainers, restoreContainers } from "@/features/standby-check/agent/containers/copy-containers";
import { copyFiles, restoreFiles } from "@/features/standby-check/agent/copy-files";
import { CopyRecord, deleteOldCopies } from "@/features/standby-check/agent/copy-record";
import { createAccounts, removeAccounts } from "@/features/standby-check/agent/create-accounts";
import { copyImages, restoreImages } from "@/features/standby-check/agent/images";
import { settleMove } from "@/features/standby-check/agent/move-account";
import { OwnerLink } from "@/features/standby-check/agent/owner-link";
import { installPackages } from "@/features/standby-check/agent/packages";
import { requireStandby } from "@/features/standby-check/agent/require-standby";
import { hasTar } from "@/features/standby-check/agent/tar";
import { readUnits, systemctl } from "@/features/standby-check/agent/units";
import { COPIES_FOLDER } from "@/features/standby-check/protocol-tasks";

export const prepare: Executor<"standby.prepare"> = async ({ id, accounts, group, ...transfer }, context) => {
  const { needs } = transfer;
  const owner = new OwnerLink(transfer, context);
  await owner.ping();
  const record = await CopyRecord.open(`${COPIES_FOLDER}/${id}`);
  await settleMove(record);
  const keepOffer = setInterval(() => owner.ping().catch(() => undefined), MINUTE_MS);
  try {
    await createAccounts(accounts, record);
    context.signal.throwIfAborted();
    await installPackages([...needs.packages.map(({ name }) => name), ...(hasTar() ? [] : ["tar"])], record);
    await record.note({ service: { units: needs.units, group } });
    await requireStandby(record);
    await disableUnits(needs.units, record);
    await copyFiles(transfer, owner, record);
    await systemctl("daemon-reload");
    await copyImages(needs.images, owner, record);
    await copyContainers(transfer, owner, record);
  } finally {
    clearInterval(keepOffer);
    await rm(record.incoming, { force: true });
  }
  await deleteOldCopies();
  return { kept: record.changes.files?.hasKept ? record.kept : null };
};

async function disableUnits(names: readonly string[], record: CopyRecord): Promise<void> {
  const units = await readUnits(names);
  const enabled = units.filter(({ isEnabled }) => isEnabled).map(({ name }) => name);
  if (enabled.length === 0) return;
  await record.note({ disabledUnits: record.changes.disabledUnits ?? enabled });
  await switchAtBoot("disable", enabled);
}

/** Installed packages stay, because removing one may delete data. So do the accounts, which own their files. */
export const undo: Executor<"standby.undo"> = async ({ id }) => {
  const record = await CopyRecord.open(`${COPIES_FOLDER}/${id}`);
  const { accounts, packages, disabledUnits } = record.changes;
  await settleMove(record);
  await requireStandby(record);
  // The engine still needs its copied settings for these.
  await restoreContainers(record);
  await restoreImages(record);
  await restoreFiles(record);
  await systemctl("daemon-reload");
  if (disabledUnits) await switchAtBoot("enable", disabledUnits);
  if (accounts && !packages) await removeAccounts(accounts);
  await rm(record.folder, { recursive: true });
  return {};
};
