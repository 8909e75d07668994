import { dirname } from "node:path";
import { z } from "zod";
import { containerSchema, type Inspected } from "@/agent/containers/inspect";
import { runCommand } from "@/agent/run-command";
import type { Process } from "@/features/service-discovery/agent/host/processes";
import {
  isDisposableFile,
  isInEtc,
  isInLogsOrCaches,
  isOfServer,
  isWithin,
  outermost,
} from "@/features/service-discovery/agent/places";

export const engines = ["podman", "docker"] as const;
type Engine = (typeof engines)[number];

const daemons: Record<Engine, string> = { podman: "conmon", docker: "dockerd" };

export type Container = Inspected & { engine: Engine };

export const composeLabel = ({ Config }: Container, name: string): string | null =>
  Config.Labels?.[`com.docker.compose.${name}`] ?? null;

/** The running containers of root. Null: the engine does not answer. */
export async function readContainers(
  engine: Engine,
  processes: readonly Process[],
): Promise<Container[] | null> {
  // Asking an unused engine would start Docker's daemon, or create Podman's storage.
  if (!processes.some(({ name, uid }) => name === daemons[engine] && uid === 0)) return [];
  try {
    const ids = (await runCommand(engine, ["ps", "--quiet"])).stdout.split("\n").filter(Boolean);
    if (ids.length === 0) return [];
    const { stdout } = await runCommand(engine, ["container", "inspect", ...ids]);
    return z
      .array(containerSchema)
      .parse(JSON.parse(stdout))
      .map((each) => ({ ...each, engine }));
  } catch {
    // The error may quote a container's environment.
    return null;
  }
}

/** Folders in which a container has written outside its volumes. Null: unknown. */
export async function readWrittenInside(
  { engine, Id, Mounts }: Container,
  timeoutMs: number,
): Promise<string[] | null> {
  const output = await runCommand(engine, ["diff", Id], { timeoutMs }).catch(() => null);
  if (!output) return null;
  const paths = [...(output.stdout.match(/(?<=^[AC] )\/.*/gm) ?? [])];
  const folders = new Set(paths.map(dirname));
  const written = paths
    .filter((path) => !folders.has(path) && !path.endsWith(".pyc"))
    .filter((path) => ![isOfServer, isInEtc, isInLogsOrCaches, isDisposableFile].some((is) => is(path)))
    .filter((path) => !Mounts.some(({ Destination }) => isWithin(Destination, path)));
  return outermost(written.map(dirname));
}
