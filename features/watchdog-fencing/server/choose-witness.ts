import { readFile } from "node:fs/promises";
import { ifMissing } from "@/common/if-missing";
import { hasForeignWitness } from "@/compiler/corosync-conf/foreign-witness";
import { atField } from "@/compiler/field-problems";
import type { ConsoleState } from "@/protocol/console-state";
import type { Definition, Witness } from "@/protocol/definition";
import type { RequestOf } from "@/protocol/operation";
import { problemError } from "@/protocol/phrase";
import { type Witnessed, witnessServers } from "@/protocol/witness-servers";

type Servers = Pick<ConsoleState, "servers">;

/** Identifies the running kernel. Unlike the machine id, it is the same in a container and differs between cloned machines. */
const readConsoleBootId = async (): Promise<string | null> =>
  (await readFile("/proc/sys/kernel/random/boot_id", "utf8").catch(ifMissing(null)))?.trim() ?? null;

/** The id of the joined server that the console runs on. @throws ProblemError if there is none, or it is a node */
export function consoleServerId({ servers }: Servers, { nodes }: Witnessed, bootId: string | null): string {
  const here = Object.values(servers).filter(({ report }) => bootId !== null && report?.bootId === bootId);
  const node = Object.values(nodes).find(({ serverId }) => here.some(({ id }) => id === serverId));
  if (node) throw problemError({ code: "watchdog.console-is-node", params: { node: node.name } });
  const server = here.find(({ connection }) => connection === "connected");
  if (!server) throw problemError({ code: "watchdog.console-not-joined" });
  return server.id;
}

/** The server as a witness, at its address that is nearest to the nodes. */
export const witnessOn = (state: Servers, cluster: Witnessed, serverId: string): Witness =>
  atField("witnessServerId", "server.unknown", () => {
    const address = witnessServers(state, cluster).find((each) => each.serverId === serverId)?.addresses[0];
    if (!address) throw problemError({ code: "watchdog.witness-unfit" });
    return { serverId, address };
  });

/** Without an id, the console's machine. @throws ProblemError if it cannot be the witness */
export const chooseWitness = async (
  state: Servers,
  cluster: Witnessed,
  serverId?: string,
): Promise<Witness> =>
  witnessOn(state, cluster, serverId ?? consoleServerId(state, cluster, await readConsoleBootId()));

/** The witness that a request would attach; null: none. */
export async function newWitnessOf(
  definition: Definition,
  { clusterId, witnessServerId }: RequestOf<"watchdog-fencing.enable">,
  state: ConsoleState,
): Promise<Witness | null> {
  const { nodes, witness, diskWitness } = definition;
  const cluster = state.clusters[clusterId];
  const isNew = witnessServerId
    ? witnessServerId !== witness?.serverId
    : nodes.length === 2 && !witness && !diskWitness && !hasForeignWitness(definition);
  return cluster && isNew ? chooseWitness(state, cluster, witnessServerId) : null;
}
