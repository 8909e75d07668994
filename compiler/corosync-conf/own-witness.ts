import { compile } from "@/compiler/compile";
import { confChanges } from "@/compiler/corosync-conf/conf-changes";
import { namesWitness } from "@/compiler/corosync-conf/names-witness";
import type { Definition } from "@/protocol/definition";

const CHOSEN = ["quorum.device.net.host", "quorum.device.timeout"];

/** Whether a corosync.conf is the one that the console writes when it adds a witness, at any address, to this definition. */
export function addsOwnWitness(definition: Definition, conf: string): boolean {
  if (!namesWitness(conf)) return false;
  try {
    const witnessed = { ...definition, witness: { serverId: "", address: "192.0.2.1" } };
    const changes = confChanges("", compile(witnessed, "masked").corosyncConf, conf);
    return changes.every(({ field }) => CHOSEN.includes(field ?? ""));
  } catch {
    // Malformed, or the definition cannot have a witness.
    return false;
  }
}
