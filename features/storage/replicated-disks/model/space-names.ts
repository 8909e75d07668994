import type { SpacePlace } from "@/features/storage/replicated-disks/protocol-space";

/** Links to the loop devices, whose numbers change at each boot. */
export const FILE_DEVICES = "/dev/disk-files";

/** The random `id` keeps a new disk apart from the kept data of a deleted one with the same name. */
export const spaceDevice = (place: SpacePlace, drbd: string, id: string): string =>
  place.kind === "file" ? `${FILE_DEVICES}/${drbd}-${id}` : `/dev/${place.group}/understudy-${drbd}-${id}`;

/** null: the console did not make this device. */
export function spaceKindOf(device: string): SpacePlace["kind"] | null {
  if (/^\/dev\/disk-files\/[\w-]+-[0-9a-f]{8}$/.test(device)) return "file";
  return /^\/dev\/(?!mapper\/)\w[\w+.-]*\/understudy-[\w-]+-[0-9a-f]{8}$/.test(device) ? "volume" : null;
}

export const placeName = (place: SpacePlace): string => (place.kind === "file" ? place.folder : place.group);
