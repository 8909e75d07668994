import { stat } from "node:fs/promises";
import { dirname } from "node:path";
import { runCommand } from "@/agent/run-command";
import { ifMissing } from "@/common/if-missing";
import type { Inventory } from "@/features/standby-check/protocol-tasks";

export async function readListeners(ports: readonly number[]): Promise<Inventory["listeners"]> {
  if (ports.length === 0) return [];
  const { stdout } = await runCommand("ss", ["--listening", "--numeric", "--tcp", "--udp"]);
  return [...stdout.matchAll(/^(tcp|udp) +\S+ +\d+ +\d+ +(\S+):(\d+) /gm)]
    .filter(([, , , port]) => ports.includes(Number(port)))
    .map(([, protocol, local = "", port]) => {
      const address = local.replace(/[[\]]|%.*/g, "");
      return {
        protocol: protocol === "tcp" ? "tcp" : "udp",
        address: ["*", "0.0.0.0", "::"].includes(address) ? null : address,
        port: Number(port),
      };
    });
}

const nearestFolder = async (path: string): Promise<string> =>
  (await stat(path).catch(ifMissing(null)))?.isDirectory() ? path : nearestFolder(dirname(path));

/** The file system that each path is on, or would be. */
export async function readSpace(paths: readonly string[]): Promise<Inventory["space"]> {
  const folders = await Promise.all(paths.map(nearestFolder));
  const { stdout } = await runCommand("df", ["--block-size=1", "--output=avail,target", ...folders]);
  return [...stdout.matchAll(/^ *(-?\d+) (.+)$/gm)].map(([, free, mountPoint = ""], index) => ({
    path: paths[index] ?? "",
    mountPoint,
    free: Number(free),
  }));
}
