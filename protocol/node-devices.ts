import type { HostDisk } from "@/protocol/host-report";

/** A block device of one node, with the devices below and above it. */
export interface Device {
  disk: HostDisk;
  parents: Device[];
  children: Device[];
}

/**
 * The devices of a report, each once. A report lists parents before their parts, with the number of parts, and names a
 * device again below each of its parents: a volume on two disks, a multipath device on its paths.
 */
export function devicesOf(disks: readonly HostDisk[]): Device[] {
  const devices = new Map<string, Device>();
  const open: { device: Device; left: number }[] = [];
  for (const disk of disks) {
    while (open.at(-1)?.left === 0) open.pop();
    const key = `${disk.path} ${disk.name}`;
    const device = devices.get(key) ?? { disk, parents: [], children: [] };
    devices.set(key, device);
    const above = open.at(-1);
    if (above) {
      above.left -= 1;
      if (!device.parents.includes(above.device)) {
        device.parents.push(above.device);
        above.device.children.push(device);
      }
    }
    open.push({ device, left: disk.parts ?? 0 });
  }
  return [...devices.values()];
}

/** A device and all that it is made of. */
export const withParents = (device: Device): Device[] => [device, ...device.parents.flatMap(withParents)];

/** A device and all that is made of it. */
export const withChildren = (device: Device): Device[] => [device, ...device.children.flatMap(withChildren)];

/** One of the paths of a multipath device, which stands for all of them. */
export const isPath = ({ children }: Device): boolean => children.some(({ disk }) => disk.type === "mpath");

/** EC2 erases such a disk when the instance stops, as it does at each fencing. */
export const isInstanceStore = ({ disk }: Device): boolean =>
  disk.type === "disk" &&
  (disk.ids ?? []).some((id) => id.startsWith("nvme-Amazon_EC2_NVMe_Instance_Storage"));

/** LVM builds snapshots and thin pools from such devices. Hyphens in the names that people choose are doubled. */
const isLvmLayer = ({ type, name }: HostDisk): boolean =>
  type === "lvm" && /-.*-|_t(data|meta)$/.test(name.replaceAll("--", ""));

/** Drives without a medium and unused kernel devices have no size; a broken disk has none either, but a name. */
export const isStorage = ({ disk }: Device): boolean =>
  disk.type !== "rom" && !isLvmLayer(disk) && (disk.size > 0 || (disk.ids ?? []).length > 0);
