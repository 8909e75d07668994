import type { LabHost } from "@/lab/lab";
import type { LabOptions } from "@/lab/open-lab";
import { addConsoleMachine } from "@/lab/stand/console-machine";
import { joinServers } from "@/lab/stand/join-servers";
import type { Stand } from "@/lab/stand/stand";

/** Two virtual servers as a provider hands them out. */
export const plainPair = {
  servers: 2,
  kernel: "uml",
  hasSpareDisk: false,
  memoryMiB: 2048,
} as const satisfies LabOptions;

/** Joins both and the console's machine, and sets services up on alpha. Returns the ids of alpha and bravo. */
export async function setUpPlainPair(
  { lab, client }: Pick<Stand, "lab" | "client">,
  services: readonly ((host: LabHost) => Promise<void>)[],
): Promise<{ serverId: string; standbyServerId: string }> {
  async function setUpAlpha(): Promise<void> {
    for (const setUp of services) await setUp(lab.host("alpha"));
    await joinServers(client, [lab.host("alpha")]);
  }
  await Promise.all([
    setUpAlpha(),
    addConsoleMachine(lab).then((witness) => joinServers(client, [lab.host("bravo"), witness])),
  ]);
  const servers = Object.values((await client.state()).servers);
  const idOf = (name: string) => servers.find(({ hostname }) => hostname === name)?.id ?? "";
  return { serverId: idOf("alpha"), standbyServerId: idOf("bravo") };
}
