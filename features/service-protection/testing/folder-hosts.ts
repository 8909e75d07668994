import { retry } from "@/common/poll";
import type { LabHost } from "@/lab/host";
import { installOffered } from "@/lab/install-offered";
import { SLOW } from "@/lab/plain-server/ledger";
import type { Stand } from "@/lab/stand/stand";

export async function startSshServer(host: LabHost): Promise<void> {
  await installOffered(host, ["openssh-server"]);
  await host.run(["systemctl", "enable", "--now", "ssh"], SLOW);
}

/** Brings a crashed and fenced node back into its cluster. */
export async function bringBack(
  { lab, client }: Pick<Stand, "lab" | "client">,
  clusterId: string,
  name: string,
): Promise<void> {
  const host = lab.host(name);
  if (!(await host.running())) await host.start();
  await retry(() => host.run(["systemctl", "start", "pacemaker"], SLOW), { withinMs: 120_000, everyMs: 500 });
  await waitBack({ client }, clusterId, name);
}

export async function waitBack(
  { client }: Pick<Stand, "client">,
  clusterId: string,
  name: string,
): Promise<void> {
  await client.waitForState(`${name} is back`, 120, ({ clusters, servers }) => {
    const node = clusters[clusterId]?.nodes[name];
    return node?.state === "up" && servers[node.serverId ?? ""]?.connection === "connected";
  });
}
