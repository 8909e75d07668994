import { createHash } from "node:crypto";
import { access, readFile } from "node:fs/promises";
import { runCommand } from "@/agent/run-command";
import type { Executor } from "@/agent/tasks/task-context";
import type { Found } from "@/features/application-templates/protocol";

export const checkNode: Executor<"application.check-node"> = async ({ units, ports, paths, files }) => ({
  units: await Promise.all(units.map(readUnit)),
  listeners: ports.length === 0 ? [] : await readListeners(ports),
  missingPaths: (await Promise.all(paths.map(async (path) => ((await exists(path)) ? [] : [path])))).flat(),
  digests: Object.fromEntries(await Promise.all(files.map(async (file) => [file, await digestOf(file)]))),
});

export async function readUnit(unit: string): Promise<Found["units"][number]> {
  const ask = (...args: string[]) => runCommand("systemctl", [...args, "--", unit], { accept: "any" });
  const { stdout } = await ask("show", "--property=LoadState,ActiveState");
  const is = (property: string) => new RegExp(`^${property}=(.*)$`, "m").exec(stdout)?.[1];
  // Also answers for services with an init script, of which `show` does not know it.
  const enabled = (await ask("is-enabled")).stdout.trim();
  return {
    unit,
    installed: is("LoadState") !== "not-found",
    active: ["active", "activating", "reloading"].includes(is("ActiveState") ?? ""),
    atBoot: /^enabled/.test(enabled),
  };
}

/** Lines of `ss -Hlntup`: protocol, state, two queues, local address and port, peer, programs. */
export function parseListeners(output: string): Found["listeners"] {
  return output.split("\n").flatMap((line) => {
    const [protocol, , , , local = "", , programs = ""] = line.trim().split(/\s+/);
    const found = /^(.*):(\d+)$/.exec(local);
    if (!found || (protocol !== "tcp" && protocol !== "udp")) return [];
    const address = (found[1] ?? "").replace(/%.*$/, "").replace(/^\[(.*)\]$/, "$1");
    return [
      {
        port: Number(found[2]),
        protocol,
        address: ["0.0.0.0", "::", "*"].includes(address) ? "*" : address,
        program: /\(\("([^"]*)"/.exec(programs)?.[1] ?? "",
      },
    ];
  });
}

async function readListeners(ports: readonly { port: number; protocol: string }[]) {
  const listeners = parseListeners((await runCommand("ss", ["-Hlntup"])).stdout);
  return listeners.filter((each) =>
    ports.some(({ port, protocol }) => port === each.port && protocol === each.protocol),
  );
}

const exists = (path: string) =>
  access(path).then(
    () => true,
    () => false,
  );

const digestOf = (file: string) =>
  readFile(file).then(
    (contents) => createHash("sha256").update(contents).digest("hex"),
    () => null,
  );
