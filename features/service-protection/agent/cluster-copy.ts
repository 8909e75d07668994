import { existsSync } from "node:fs";
import { access, mkdir } from "node:fs/promises";
import { basename, join } from "node:path";
import { readClusterDisks } from "@/agent/disks/cluster-disks";
import { isMounted, requireMounted, whileHeld } from "@/agent/disks/mounts";
import { runCommand } from "@/agent/run-command";
import { ifMissing } from "@/common/if-missing";
import type { ClusterDisk } from "@/compiler/editing/cluster-disks";
import { runtimeFile } from "@/features/service-protection/agent/records";
import { parametersOf } from "@/features/service-protection/model/data-resource";
import { isSynced } from "@/features/service-protection/model/synced-store";
import type { ProtectedService } from "@/features/service-protection/protocol";
import { problemError } from "@/protocol/phrase";

/** In the service's folder on the disk. The resource agent refuses a copy without it. */
export const CURRENT_MARK = "current";

async function diskOf(directory: string): Promise<ClusterDisk> {
  const disk = (await readClusterDisks()).find(
    ({ mountPoint }) => join(mountPoint, basename(directory)) === directory,
  );
  if (!disk) throw problemError({ code: "disk.not-of-cluster", params: { disk: directory } });
  return disk;
}

const isOwner = ({ id }: ProtectedService) => existsSync(runtimeFile(id, "started"));

/** Unlike a disk, a synchronised folder stays writable when its group leaves. The new owner would revert such writes. */
export function requireOwner(service: ProtectedService): void {
  if (isSynced(service) && !isOwner(service)) throw problemError({ code: "protection.not-owner" });
}

/** Null: the disk is not mounted here, or the folder's group does not run here. */
export async function isDiskCurrent(service: ProtectedService): Promise<boolean | null> {
  const { directory } = service;
  if (isSynced(service)) return isOwner(service) ? existsSync(join(directory, CURRENT_MARK)) : null;
  const disk = await diskOf(directory);
  if (!(await isMounted(disk))) return null;
  return whileHeld(disk, (root) =>
    access(join(root, basename(directory), CURRENT_MARK)).then(() => true, ifMissing(false)),
  );
}

/** `onDisk` leads to the service's folder in its store, or nowhere if its disk leaves this node. */
export async function withClusterCopy<T>(
  service: ProtectedService,
  work: (onDisk: string) => Promise<T>,
): Promise<T> {
  const { directory } = service;
  if (isSynced(service)) {
    requireOwner(service);
    await mkdir(directory, { recursive: true, mode: 0o700 });
    return work(directory);
  }
  const name = basename(directory);
  const disk = await diskOf(directory);
  await requireMounted(disk);
  await whileHeld(disk, (root) => mkdir(join(root, name), { recursive: true, mode: 0o700 }));
  return whileHeld(disk, work, name);
}

/** `attach` mounts the folders if the mode is `cluster` and Pacemaker has started the resource here. */
export async function callResourceAgent(
  service: ProtectedService,
  action: "attach" | "detach",
): Promise<void> {
  const variables = Object.entries(parametersOf(service)).map(([name, value]) => [
    `OCF_RESKEY_${name}`,
    value,
  ]);
  await runCommand("/usr/lib/ocf/resource.d/understudy/service-data", [action], {
    environment: Object.fromEntries(variables),
    timeoutMs: 0,
  });
}
