import { runCommand } from "@/agent/run-command";

/** Names of the nodes that this node's controller remembers, from `crm_node --list`: lines "ID NAME STATE". */
export async function rememberedNodes(): Promise<string[]> {
  return namesIn((await runCommand("crm_node", ["--list"])).stdout);
}

/** A node that was seen by its number only has no name, and one that only corosync.conf named has no state. */
export function namesIn(list: string): string[] {
  return list.split("\n").flatMap((line) => line.split(" ")[1] || []);
}

/** `crm_node --remove`: out of the CIB, and out of the memory of every daemon that knows it is gone. */
export async function removeNode(node: string): Promise<void> {
  await runCommand("crm_node", ["--force", `--remove=${node}`], { timeoutMs: 30_000 });
}

/** This node's name in the cluster, which need not be its host name. */
export async function ownNodeName(): Promise<string> {
  return (await runCommand("crm_node", ["--name"])).stdout.trim();
}
