import { createHash } from "node:crypto";
import { fenceDevicesOf } from "@/compiler/editing/cluster-objects";
import type { Definition } from "@/protocol/definition";
import { problemError } from "@/protocol/phrase";

/** How the cluster's fence_scsi makes a node's key: `hash` of its name, or `id`, its position among the nodes. null: no such device. */
export function keyMethodOf(definition: Definition): string | null {
  const device = fenceDevicesOf(definition).find(({ type }) => type === "fence_scsi");
  return device ? (device.parameters.key_value ?? "id") : null;
}

/** fence_scsi uses only four digits of the hash, and nodes with the same key cannot fence each other. */
export function requireDistinctKeys({ nodes }: Definition): void {
  const keyOf = (name: string) => createHash("md5").update(name).digest("hex").slice(0, 4);
  for (const { name: one } of nodes) {
    const other = nodes.find(({ name }) => name !== one && keyOf(name) === keyOf(one))?.name;
    if (other) throw problemError({ code: "shared-disk.same-key", params: { one, other } });
  }
}
