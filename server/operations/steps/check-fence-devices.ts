import { isDeepStrictEqual } from "node:util";
import { type FenceDeviceObject, fenceDevicesOf } from "@/compiler/editing/cluster-objects";
import type { Secrets } from "@/protocol/definition";
import type { StoredDefinition } from "@/server/operations/engine/definition-book";
import type { NodeSettings } from "@/server/operations/engine/node-settings";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";

/** Runs the features' own checks of fence devices on these nodes. Changes nothing. */
export async function checkFenceDevices(
  run: OperationRun,
  { nodeSettings }: { nodeSettings: readonly NodeSettings[] },
  devices: readonly FenceDeviceObject[],
  secrets: Secrets,
  nodes: readonly Participant[],
): Promise<void> {
  for (const device of devices)
    for (const { checkFenceDevice } of nodeSettings)
      await checkFenceDevice?.(run, device, secrets[device.name] ?? {}, nodes);
}

type Decided = Pick<StoredDefinition, "definition" | "secrets">;

/** Devices that are new, or have other settings or secrets. */
export function changedFenceDevices(before: Decided, after: Decided): FenceDeviceObject[] {
  const known = fenceDevicesOf(before.definition).map((device) => [device, before.secrets[device.name]]);
  return fenceDevicesOf(after.definition).filter(
    (device) => !known.some((each) => isDeepStrictEqual(each, [device, after.secrets[device.name]])),
  );
}

/** Without the secrets that a change has removed from their device. */
export const namedSecrets = ({ secretParameters }: Decided["definition"], secrets: Secrets): Secrets =>
  Object.fromEntries(
    Object.entries(secretParameters).map(([device, names]) => [
      device,
      Object.fromEntries(names.map((name) => [name, secrets[device]?.[name] ?? ""])),
    ]),
  );
