import type { Port } from "@/features/planning/protocol-standby";

/** Linux gives clients their ports from here on. For UDP they look like those of servers. */
const FIRST_EPHEMERAL_PORT = 32_768;

/** Lines of `ss -Hlntup`, each with the processes that hold the socket. */
export function parsePorts(output: string): { port: Port; pids: number[] }[] {
  return output.split("\n").flatMap((line) => {
    const [, protocol, local = "", port] = /^(\S+)(?:\s+\S+){3}\s+(\S+):(\d+)\s/.exec(line) ?? [];
    if (protocol !== "tcp" && (protocol !== "udp" || Number(port) >= FIRST_EPHEMERAL_PORT)) return [];
    const address = local.replace(/%.*|[[\]]|::ffff:/g, "");
    return {
      port: { protocol, address, port: Number(port), program: /\(\("([^"]*)"/.exec(line)?.[1] ?? "" },
      pids: [...line.matchAll(/,pid=(\d+)/g)].map(([, pid]) => Number(pid)),
    };
  });
}
