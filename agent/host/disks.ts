import { readdir, readlink } from "node:fs/promises";
import { basename, join } from "node:path";
import { z } from "zod";
import { keptWhileSame } from "@/agent/host/kept";
import { runCommand } from "@/agent/run-command";
import type { HostDisk } from "@/protocol/host-report";

interface Device {
  name: string;
  kname?: string | null | undefined;
  path?: string | null | undefined;
  size?: number | null | undefined;
  type?: string | null | undefined;
  fstype?: string | null | undefined;
  pttype?: string | null | undefined;
  ro?: boolean | null | undefined;
  mountpoint?: string | null | undefined;
  "log-sec"?: number | null | undefined;
  children?: Device[] | undefined;
}
const deviceSchema: z.ZodType<Device> = z.object({
  name: z.string(),
  kname: z.string().nullish(),
  path: z.string().nullish(),
  size: z.coerce.number().nullish(),
  type: z.string().nullish(),
  fstype: z.string().nullish(),
  pttype: z.string().nullish(),
  ro: z.boolean().nullish(),
  mountpoint: z.string().nullish(),
  "log-sec": z.coerce.number().nullish(),
  get children() {
    return z.array(deviceSchema).optional();
  },
});
const COLUMNS = "NAME,KNAME,PATH,SIZE,TYPE,FSTYPE,PTTYPE,RO,MOUNTPOINT,LOG-SEC";
const BY_ID = "/dev/disk/by-id";
const OTHER_LINKS = [
  ...["path", "partuuid", "partlabel", "uuid", "label"].map((kind) => `/dev/disk/by-${kind}`),
  "/dev/md",
  "/dev/disk-files",
];

/** By the kernel's name of a device. */
type Names = ReadonlyMap<string, string[]>;

/** `lsblk --json --bytes` as a flat list, parents before their parts. `ids`: names in by-id. */
export function parseDisks(json: string, ids: Names = new Map(), links: Names = new Map()): HostDisk[] {
  const { blockdevices } = z.object({ blockdevices: z.array(deviceSchema) }).parse(JSON.parse(json));
  const flat = (device: Device): HostDisk[] => [
    {
      name: device.name,
      path: device.path ?? `/dev/${device.name}`,
      size: device.size ?? 0,
      type: device.type ?? "unknown",
      fileSystem: device.fstype ?? null,
      mountPoint: device.mountpoint ?? null,
      ids: ids.get(device.kname ?? device.name) ?? [],
      partitionTable: device.pttype ?? null,
      readOnly: device.ro ?? false,
      parts: device.children?.length ?? 0,
      ...(links.has(device.kname ?? device.name) && { links: links.get(device.kname ?? device.name) }),
      ...(device["log-sec"] ? { sectorBytes: device["log-sec"] } : {}),
    },
    ...(device.children ?? []).flatMap(flat),
  ];
  return blockdevices.flatMap(flat);
}

/** All disks. Read again when the kernel's list of partitions, a mount, or udev's records of their content change. */
export const readAllDisks = keptWhileSame(
  ["/proc/partitions", "/proc/self/mounts", "/run/udev/data", BY_ID],
  () => readDisks(),
);

/** An empty list where lsblk finds no block devices at all (it fails then). `device`: of this one and its parts. */
export async function readDisks(device?: string): Promise<HostDisk[]> {
  const args = ["--json", "--bytes", "--output", COLUMNS, ...(device ? ["--", device] : [])];
  const { stdout } = await runCommand("lsblk", args, { accept: "any" });
  if (!stdout.trim()) return [];
  return parseDisks(stdout, await readLinks([BY_ID], basename), await readLinks(OTHER_LINKS));
}

async function readLinks(folders: readonly string[], nameOf = (link: string) => link): Promise<Names> {
  const found = new Map<string, string[]>();
  for (const folder of folders)
    for (const name of (await readdir(folder).catch(() => [])).sort()) {
      const link = join(folder, name);
      const device = basename(await readlink(link).catch(() => ""));
      if (device) found.set(device, [...(found.get(device) ?? []), nameOf(link)]);
    }
  return found;
}
