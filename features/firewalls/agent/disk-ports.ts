import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { ifMissing } from "@/common/if-missing";
import type { HostFirewall } from "@/features/firewalls/protocol";
import { IPSEC_KEY_LINE } from "@/features/storage/replicated-disks/protocol";

export const DRBD_FOLDER = "/etc/drbd.d";

export async function readDiskPorts(): Promise<HostFirewall["disks"]> {
  const names = (await readdir(DRBD_FOLDER).catch(ifMissing([]))).filter((name) => name.endsWith(".res"));
  const texts = await Promise.all(
    names.map((name) => readFile(join(DRBD_FOLDER, name), "utf8").catch(ifMissing(""))),
  );
  return texts.flatMap(parseDiskPorts);
}

/** The addresses of each resource in a file of DRBD. */
export const parseDiskPorts = (text: string): HostFirewall["disks"] =>
  text
    .replace(/#.*/g, "")
    .split(/^\s*resource\s+/m)
    .slice(1)
    .map((section) => ({
      resource: /[^\s"{]+/.exec(section)?.[0] ?? "",
      ends: [...section.matchAll(/\baddress\s+(?:ipv[46]\s+)?\[?([\da-fA-F.:]+)\]?:(\d+)\s*;/g)].map(
        ([, address = "", port]) => ({ address, port: Number(port) }),
      ),
      ...(IPSEC_KEY_LINE.test(text) && { isEncrypted: true as const }),
    }))
    .filter(({ ends }) => ends.length > 1 && ends.length <= 64);
