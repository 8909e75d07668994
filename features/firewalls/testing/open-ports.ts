import { randomUUID } from "node:crypto";
import type { PortTable } from "@/features/firewalls/protocol";
import type { ConsoleClient } from "@/lab/stand/console-client";

type Request = Parameters<ConsoleClient["operate"]>[0] & { clusterId: string };

/** Opens the closed ports of a preview, as a wizard's button does. */
export async function openPorts(
  client: ConsoleClient,
  clusterId: string | null,
  { rows }: PortTable,
): Promise<void> {
  const openings = rows
    .flatMap(({ cells }) => cells)
    .flatMap(({ serverId, missing }) => missing.map((each) => ({ ...each, serverId })));
  if (openings.length > 0)
    await client.operate({ type: "firewall.prepare", clusterId, openings }, { seconds: 300 });
}

/** Opens the ports that an operation needs, and runs it. */
export async function operateWithPorts(client: ConsoleClient, request: Request): Promise<void> {
  const { clusterId } = request;
  const body = { ...request, id: randomUUID() };
  await openPorts(client, clusterId, await client.call("previewPorts", { params: { id: clusterId }, body }));
  await client.operate(request, { seconds: 480 });
}
