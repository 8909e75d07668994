import { z } from "zod";
import { runCommand } from "@/agent/run-command";
import { MINUTE_MS } from "@/common/time-units";
import type { ContainerRef } from "@/protocol/container";
import { toProblem } from "@/protocol/problem";

const words = z.array(z.string()).nullish();
const pairs = z.record(z.string(), z.string()).nullish();
const ports = z
  .record(z.string(), z.array(z.object({ HostIp: z.string(), HostPort: z.string() })).nullable())
  .nullish();

export const restartPolicySchema = z.object({ Name: z.string(), MaximumRetryCount: z.number().default(0) });

/** What both engines say about a container. It contains secrets. Loose objects keep the settings that only a copy needs. */
export const containerSchema = z.object({
  Id: z.string(),
  Name: z.string().transform((name) => name.replace(/^\//, "")),
  Created: z.string(),
  Image: z.string(),
  OCIRuntime: z.string().optional(),
  Pod: z.string().optional(),
  State: z.object({ Pid: z.number(), Running: z.boolean(), StartedAt: z.string() }),
  Config: z.looseObject({ Image: z.string(), Env: words, Labels: pairs, CreateCommand: words }),
  HostConfig: z.looseObject({
    RestartPolicy: restartPolicySchema,
    PortBindings: ports,
    Binds: words,
    Mounts: z.array(z.looseObject({ Target: z.string() })).nullish(),
  }),
  Mounts: z.array(
    z.object({
      Type: z.string(),
      Name: z.string().optional(),
      Source: z.string().default(""),
      Destination: z.string(),
      RW: z.boolean(),
    }),
  ),
  NetworkSettings: z.object({
    Ports: ports,
    Networks: z.record(z.string(), z.looseObject({ Aliases: words })).nullish(),
  }),
});
export type Inspected = z.infer<typeof containerSchema>;

export const volumeSchema = z.object({
  Name: z.string(),
  Driver: z.string(),
  Mountpoint: z.string(),
  Labels: pairs,
  Options: pairs,
});

/** Docker's keys begin with a capital, and Podman's do not. */
export const networkSchema = z.looseObject({
  Name: z.string().optional(),
  name: z.string().optional(),
  subnets: z.array(z.object({ subnet: z.string(), gateway: z.string().optional() })).nullish(),
  labels: pairs,
  options: pairs,
  network_dns_servers: words,
});

/** Null: there is none, or the engine is not installed. @throws ProblemError if the engine does not answer */
const readerOf =
  <Found>(kind: string, schema: z.ZodType<Found>) =>
  async ({ engine, name }: ContainerRef): Promise<Found | null> => {
    try {
      const { stdout } = await runCommand(engine, [kind, "inspect", "--", name], { timeoutMs: MINUTE_MS });
      return schema.parse(JSON.parse(stdout)[0]);
    } catch (thrown) {
      const { code, detail } = toProblem(thrown);
      const isAbsent = new RegExp(`no such ${kind}|not found`, "i").test(detail.command?.stderr ?? "");
      if (isAbsent || code === "command.missing") return null;
      throw thrown;
    }
  };

/** An engine also answers to the beginning of an id or name. */
const exactly =
  <Found extends { Name?: unknown; name?: unknown }>(read: (ref: ContainerRef) => Promise<Found | null>) =>
  async (ref: ContainerRef): Promise<Found | null> => {
    const found = await read(ref);
    return (found?.Name ?? found?.name) === ref.name ? found : null;
  };

export const readContainer = exactly(readerOf("container", containerSchema));
export const readVolume = exactly(readerOf("volume", volumeSchema));
export const readNetwork = exactly(readerOf("network", networkSchema));

/** Without those that every engine has. */
export const networksOf = ({ NetworkSettings }: Inspected): string[] =>
  Object.keys(NetworkSettings.Networks ?? {}).filter(
    (name) => !/^(bridge|host|none|podman|pasta|slirp4netns)$/.test(name),
  );

export const hasRestartPolicy = ({ HostConfig }: Inspected): boolean =>
  !["", "no"].includes(HostConfig.RestartPolicy.Name);
