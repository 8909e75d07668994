import { createHash } from "node:crypto";
import { z } from "zod";
import { readHold, restartPolicyOf } from "@/agent/containers/holds";
import {
  containerSchema,
  type Inspected,
  networkSchema,
  networksOf,
  readContainer,
  readNetwork,
  readVolume,
  volumeSchema,
} from "@/agent/containers/inspect";
import type { NeededContainer } from "@/protocol/service-needs";

/** What a server has of a container. It contains secrets, and goes only from the owner to a standby. */
export const recipeSchema = z.object({
  container: containerSchema.nullable(),
  volumes: z.record(z.string(), volumeSchema),
  networks: z.record(z.string(), networkSchema),
});
export type Recipe = z.infer<typeof recipeSchema>;

/** How an engine makes the parts of a recipe. */
export interface Maker {
  volume(volume: Recipe["volumes"][string]): Promise<unknown>;
  network(name: string, network: Recipe["networks"][string]): Promise<unknown>;
  /** Does not start it. */
  container(container: Inspected, image: string): Promise<unknown>;
}

export async function readRecipe(needed: NeededContainer): Promise<Recipe> {
  async function present<Part>(names: string[], read: (ref: NeededContainer) => Promise<Part | null>) {
    const parts: Record<string, Part> = Object.create(null);
    for (const name of names) {
      const part = await read({ ...needed, name });
      if (part) parts[name] = part;
    }
    return parts;
  }
  const container = await readContainer(needed);
  if (container) container.HostConfig.RestartPolicy = restartPolicyOf(await readHold(needed), container);
  return {
    container,
    volumes: await present(needed.volumes, readVolume),
    networks: await present(needed.networks, readNetwork),
  };
}

/** Podman sets these by itself, some only at a start. */
const OF_ENGINE = /^(HOME|HOSTNAME|TERM|container|container_uuid|NOTIFY_SOCKET|PODMAN_SYSTEMD_UNIT)=/;

export const assignments = (pairs: object | null | undefined): string[] =>
  Object.entries(pairs ?? {}).map(([key, value]) => `${key}=${value}`);

/** Equal for a container and its copy, whether they run or not. */
export function digestOf(container: Inspected): string {
  const { Image, Config, HostConfig, Mounts } = container;
  const lists = [
    Config.Env ?? [],
    assignments(Config.Labels),
    Mounts.filter(({ Type }) => Type !== "tmpfs").map(({ Source, Destination, RW }) =>
      [Source, Destination, RW].join(),
    ),
    Object.entries(HostConfig.PortBindings ?? {}).flatMap(([port, bindings]) =>
      (bindings ?? []).map(({ HostIp, HostPort }) => [port, HostIp || "0.0.0.0", HostPort].join()),
    ),
    networksOf(container),
  ].map((list) => list.filter((each) => !OF_ENGINE.test(each)).sort());
  const values = [
    Image,
    Config.Entrypoint,
    Config.Cmd,
    Config.User,
    Config.WorkingDir,
    HostConfig.Privileged,
  ];
  const facts = [lists, values.map((value) => String(value ?? "")), HostConfig.NetworkMode === "host"];
  return createHash("sha256").update(JSON.stringify(facts)).digest("base64");
}
