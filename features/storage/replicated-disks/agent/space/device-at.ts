import { realpath } from "node:fs/promises";
import { findDevice } from "@/protocol/device-names";
import type { HostDisk } from "@/protocol/host-report";
import type { Device } from "@/protocol/node-devices";

/** LVM and mount may name a device by any of its links, also by one that no report lists. */
export const deviceAt = async (disks: readonly HostDisk[], path: string): Promise<Device | undefined> =>
  findDevice(disks, path) ?? findDevice(disks, await realpath(path).catch(() => path));
