import { setTimeout as pause } from "node:timers/promises";
import type { Farm, LiveFarm } from "@/features/load-balancing/protocol";
import { installOffered } from "@/lab/install-offered";
import type { Lab, LabHost } from "@/lab/lab";
import { cableOf, firstNetworks } from "@/lab/layout";
import { command } from "@/lab/run-command";
import type { Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";
import { writeStartPages } from "@/lab/stand/web-cluster";

export const THREE = ["alpha", "bravo", "charlie"];
export const ECHO_PORT = 7000;
export const slow = { timeoutMs: 180_000 };

export interface FarmLab {
  stand: Stand;
  clusterId: string;
}

/** nginx starts at boot. Its start page names the host, and /health is the same everywhere. */
export async function startWebServers(hosts: LabHost[], packages: string[]): Promise<void> {
  await writeStartPages(hosts);
  await Promise.all(
    hosts.map(async (host) => {
      await installOffered(host, packages);
      await host.writeFile("/var/www/html/health", "all is well, 正常\n");
      await host.run(["systemctl", "enable", "--now", "nginx"], slow);
    }),
  );
}

/** Answers datagrams to the address with their text and the host's name, until the host restarts. */
export async function startEcho(host: LabHost, address: string): Promise<void> {
  const program = `const socket = require("dgram").createSocket("udp4").bind(${ECHO_PORT}, "${address}");
    socket.on("message", (text, from) => socket.send(text + " ${host.name}", from.port, from.address));`;
  await host.run(["systemd-run", "node", "--eval", program]);
  await until(
    "the echo service",
    60,
    async () => (await host.run(["ss", "-Hlnu", `sport = :${ECHO_PORT}`])) !== "",
  );
}

/** The cables go first: while the lab freezes a host's processes, its kernel would still accept connections. */
export async function cutPower(lab: Lab, name: string): Promise<void> {
  const input = firstNetworks
    .map((network) => `link set ${cableOf(lab.index, network, name)} nomaster\n`)
    .join("");
  // Delayed, because starting a program stalls the clients of this process in the middle of their requests.
  await command(["sh", "-c", "sleep 0.3 && exec ip -batch -"], { input });
  await lab.host(name).crash();
}

export const farmIs = (
  { stand, clusterId }: FarmLab,
  name: string,
  state: Farm["state"],
): Promise<LiveFarm> =>
  until(`${name} is ${state}`, 240, async () => {
    const { farms } = await stand.client.call("listFarms", { params: { id: clusterId } });
    const farm = farms.find((each) => each.name === name);
    if (farm?.state === state) return farm;
    await pause(1000);
    throw new Error(JSON.stringify(farm?.servers));
  });

export const tcpFarm = (servers: string[], port = 80) => ({
  servers,
  rules: [{ protocol: "tcp", from: port, to: port, serverPort: port === 80 ? null : 80 } as const],
  check: { kind: "http", port: 80, path: "/health", text: "正常" } as const,
});
