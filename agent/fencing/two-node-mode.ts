import { readFile } from "node:fs/promises";
import { readCmap } from "@/agent/corosync/cmap";
import { resetsWithoutQuorum } from "@/agent/fencing/sbd-service";
import { paths } from "@/agent/paths";
import { runCommand } from "@/agent/run-command";
import { namesWitness } from "@/compiler/corosync-conf/names-witness";

/**
 * Tells a running SBD that a cluster with a witness has no `two_node`. SBD notices a new value, but not that a reload
 * deletes the key (`sbd_cmap_notify_fn` in sbd-cluster.c). It would still reset a node whose partner stops or crashes.
 * Returns false if it has to wait for a missing node.
 */
export async function endTwoNodeMode(): Promise<boolean> {
  if (!(await resetsWithoutQuorum()) || !namesWitness(await readFile(paths.corosyncConf, "utf8")))
    return true;
  const keys = await readCmap("icmap", "nodelist.node.", "runtime.members.");
  const nodes = [...keys.keys()].filter((key) => /^nodelist\.node\.\d+\.nodeid$/.test(key));
  // Corosync counts the votes again, which could cost an incomplete cluster its quorum.
  if (!nodes.every((key) => keys.get(`runtime.members.${keys.get(key)}.status`) === "joined")) return false;
  await runCommand("corosync-cmapctl", ["-s", "quorum.two_node", "u8", "0"]);
  return true;
}
