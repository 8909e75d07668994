import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import type { Transport } from "@/features/storage/shared-disks/protocol";

/** The kernel's class of each kind of port, the file with its state, and the states in which it works. */
const classes = [
  { kind: "fc", folder: "fc_host", file: "port_state", up: /^Online/ },
  { kind: "sas", folder: "sas_phy", file: "negotiated_linkrate", up: /Gbit/ },
  { kind: "nvme", folder: "nvme", file: "state", up: /^live/ },
  { kind: "infiniband", folder: "infiniband", file: "state", up: /ACTIVE$/ },
] as const;

const list = (folder: string): Promise<string[]> => readdir(folder).catch(() => []);

/** The server's ports to disks, other than iSCSI. */
export async function readTransports(root = "/sys/class"): Promise<Transport[]> {
  const found: Transport[] = [];
  for (const { kind, folder, file, up } of classes)
    for (const device of await list(join(root, folder))) {
      const names =
        kind === "infiniband"
          ? (await list(join(root, folder, device, "ports"))).map((port) => join(device, "ports", port))
          : [device];
      for (const name of names) {
        const state = (await readFile(join(root, folder, name, file), "utf8").catch(() => "?")).trim();
        found.push({ kind, name, state, isUp: up.test(state) });
      }
    }
  return found;
}
