import { mkdir, readdir, readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { z } from "zod";
import {
  hasRestartPolicy,
  type Inspected,
  readContainer,
  restartPolicySchema,
} from "@/agent/containers/inspect";
import { skipAtBoot } from "@/agent/containers/podman-boot";
import { paths } from "@/agent/paths";
import { runCommand } from "@/agent/run-command";
import { writeAtomically } from "@/agent/write-atomically";
import { ifMissing } from "@/common/if-missing";
import { MINUTE_MS } from "@/common/time-units";
import type { ContainerRef } from "@/protocol/container";

/** An engine does not start a held container at boot. */
const holdSchema = z.object({
  /** Null: every container of this name. */
  id: z.string().nullable(),
  /** The policy that a release restores. */
  restart: restartPolicySchema.optional(),
});
type Hold = z.infer<typeof holdSchema>;

const folderOf = (engine: string) => join(paths.state, "held-containers", engine);
const fileOf = ({ engine, name }: ContainerRef) => join(folderOf(engine), `${name}.json`);

export const readHold = (ref: ContainerRef): Promise<Hold | null> =>
  readFile(fileOf(ref), "utf8").then((text) => holdSchema.parse(JSON.parse(text)), ifMissing(null));

export const isHeld = (hold: Hold | null, { Id }: Inspected): boolean =>
  hold !== null && (hold.id ?? Id) === Id;

/** The policy that the administrator gave it. */
export const restartPolicyOf = (hold: Hold | null, container: Inspected) =>
  (isHeld(hold, container) && !hasRestartPolicy(container) && hold?.restart) ||
  container.HostConfig.RestartPolicy;

/** Null removes it. */
export async function writeHold(ref: ContainerRef, hold: Hold | null): Promise<void> {
  const { engine } = ref;
  await mkdir(folderOf(engine), { recursive: true, mode: 0o700 });
  await (hold ? writeAtomically(fileOf(ref), JSON.stringify(hold), 0o600) : rm(fileOf(ref), { force: true }));
  if (engine !== "podman") return;
  const skipped: Parameters<typeof skipAtBoot>[0] = { name: [], id: [] };
  for (const file of await readdir(folderOf(engine))) {
    const name = file.replace(/\.json$/, "");
    const each = await readHold({ engine, name });
    if (each) skipped[each.id ? "id" : "name"].push(each.id ?? name);
  }
  await skipAtBoot(skipped);
}

const setDockerPolicy = ({ Id }: Inspected, policy: string) =>
  runCommand("docker", ["update", `--restart=${policy}`, Id], { timeoutMs: MINUTE_MS });

/** Holds every container of this name. A running one keeps running. */
export async function holdName(ref: ContainerRef): Promise<void> {
  const [hold, container] = [await readHold(ref), await readContainer(ref)];
  await writeHold(ref, { id: null, restart: container ? restartPolicyOf(hold, container) : hold?.restart });
  if (container && ref.engine === "docker") await setDockerPolicy(container, "no");
}

/** Keeps the present container held, and frees its name for a later one. */
export async function freeName(ref: ContainerRef): Promise<void> {
  const hold = await readHold(ref);
  if (hold?.id !== null) return;
  const container = await readContainer(ref);
  await writeHold(ref, container && { ...hold, id: container.Id });
}

/** Gives a held container of Docker its restart policy back. */
export async function restorePolicy(ref: ContainerRef): Promise<void> {
  const hold = await readHold(ref);
  const container = hold && ref.engine === "docker" && (await readContainer(ref));
  if (!container) return;
  const { Name, MaximumRetryCount } = restartPolicyOf(hold, container);
  await setDockerPolicy(container, MaximumRetryCount > 0 ? `${Name}:${MaximumRetryCount}` : Name || "no");
}
