import { once } from "node:events";
import type { Server } from "node:http";
import { type AddressInfo, createServer, isIPv6, type Server as NetServer } from "node:net";
import { StartFault } from "@/server/start/start-fault";

/** After a restart all agents connect at once. Node's default is 511; Linux allows 4096 unless `somaxconn` is changed. */
const BACKLOG = 4096;

/** Where to listen, and the settings that say so. */
export interface ListenOn {
  port: number;
  bind: string;
  settings: { port: string; bind: string };
}

/** @throws StartFault with the reason and the setting to correct */
export async function listen(server: NetServer, on: ListenOn): Promise<void> {
  server.listen({ port: on.port, host: on.bind, backlog: BACKLOG });
  await once(server, "listening").catch((cause: NodeJS.ErrnoException) => {
    throw portFault(on, cause);
  });
}

/** Opens all ports once and closes them again, so that a fault is found before the database starts. */
export async function checkPorts(ports: ListenOn[]): Promise<void> {
  const open: { on: ListenOn; server: NetServer }[] = [];
  try {
    for (const on of ports) {
      const server = createServer((socket) => socket.destroy());
      await listen(server, on).catch((thrown) => {
        const other = open.find((each) => each.on.port === on.port)?.on;
        if (!other || on.port === 0) throw thrown;
        throw new StartFault(
          `${other.settings.port} and ${on.settings.port} are both ${on.port}. Set them to different ports.`,
        );
      });
      open.push({ on, server });
    }
  } finally {
    await Promise.all(open.map(({ server }) => new Promise((resolve) => server.close(resolve))));
  }
}

function portFault({ port, bind, settings }: ListenOn, cause: NodeJS.ErrnoException): StartFault {
  switch (cause.code) {
    case "EADDRINUSE":
      return new StartFault(
        `Port ${port} on ${bind} is in use by another program. Find it with "ss -ltnp" and stop it, or set ${settings.port} to another port.`,
        { canPass: true, cause },
      );
    case "EACCES":
      return new StartFault(
        `This user may not use port ${port}. Set ${settings.port} to a port from 1024 upwards.`,
        { cause },
      );
    case "EADDRNOTAVAIL":
      return new StartFault(
        `This machine does not have the address ${bind}. Correct ${settings.bind}, or configure the address.`,
        { canPass: true, cause },
      );
    default:
      return new StartFault(
        `The console cannot listen on port ${port} of ${bind} (${cause.message}). Correct ${settings.port} or ${settings.bind}.`,
        { cause },
      );
  }
}

/** 0 before it listens. */
export const portOf = (server: NetServer): number => (server.address() as AddressInfo | null)?.port ?? 0;

/** "127.0.0.1:3000", for logs. */
export function addressOf(server: NetServer): string {
  const bound = server.address() as AddressInfo | null;
  if (!bound) return "";
  return `${isIPv6(bound.address) ? `[${bound.address}]` : bound.address}:${bound.port}`;
}

/** Takes no more and ends what is open. */
export const closed = (server: Pick<Server, "close" | "closeAllConnections">): Promise<void> =>
  new Promise((resolve) => {
    server.close(() => resolve());
    server.closeAllConnections();
  });
