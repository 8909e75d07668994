import { createSocket } from "node:dgram";
import { lookup } from "node:dns/promises";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { lineOf } from "@/agent/ssh/authorized-keys";
import { sshOptions } from "@/agent/ssh/client";
import { deleteKeys, KEY_FOLDER, makeKey } from "@/agent/ssh/keys";
import { writeAtomically } from "@/agent/write-atomically";
import type { Destination } from "@/features/storage/snapshots/protocol";

type Server = Destination["servers"][number];

export const publicKeyFor = (id: string): Promise<string> => makeKey(join(KEY_FOLDER, id));

/** For a server that leaves its cluster. The host keys of the backup servers go too. */
export const deleteExportKey = (): Promise<void> =>
  deleteKeys((name) => name === "export" || name === "known_hosts");

/** The value of rsync's `--rsh`, which rsync splits at spaces without a shell. */
export async function sshCommand(id: string, { host, port, hostKey }: Server): Promise<string> {
  if (!existsSync(join(KEY_FOLDER, id))) await publicKeyFor(id);
  const knownHosts = join(KEY_FOLDER, hostKey ? `${id}.${host}` : "known_hosts");
  if (hostKey) await writeAtomically(knownHosts, `* ${hostKey}\n`, 0o600);
  const options = sshOptions(
    { keyFile: join(KEY_FOLDER, id), knownHosts, port },
    { StrictHostKeyChecking: hostKey ? "yes" : "accept-new", ConnectTimeout: 10, ServerAliveInterval: 20 },
  );
  return ["ssh", ...options].join(" ");
}

/** For a backup server's `authorized_keys`: this node may use rsync in the directory, and nothing else. */
export const exportKeyLine = async (server: Server, directory: string): Promise<string> =>
  lineOf({
    publicKey: await publicKeyFor("export"),
    command: `rrsync ${directory}`,
    addresses: [await sourceAddressFor(server)],
  });

/** Connecting a UDP socket asks the routing table, and sends nothing. */
async function sourceAddressFor({ host, port }: Server): Promise<string> {
  const { address, family } = await lookup(host);
  const socket = createSocket(family === 6 ? "udp6" : "udp4");
  try {
    socket.connect(port, address);
    await once(socket, "connect");
    return socket.address().address;
  } finally {
    socket.close();
  }
}
