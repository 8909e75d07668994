import { existsSync } from "node:fs";
import { readdir } from "node:fs/promises";
import { hostname } from "node:os";
import { freeName, isHeld, readHold, writeHold } from "@/agent/containers/holds";
import { type Inspected, readContainer, readVolume } from "@/agent/containers/inspect";
import { runCommand } from "@/agent/run-command";
import { requireSources, withSources } from "@/features/standby-check/agent/containers/bind-sources";
import { dockerMaker } from "@/features/standby-check/agent/containers/docker-maker";
import { podmanMaker } from "@/features/standby-check/agent/containers/podman-maker";
import { digestOf, type Recipe, readRecipe } from "@/features/standby-check/agent/containers/recipe";
import type { CopyRecord } from "@/features/standby-check/agent/copy-record";
import { readImage } from "@/features/standby-check/agent/images";
import type { OwnerLink } from "@/features/standby-check/agent/owner-link";
import { systemctl } from "@/features/standby-check/agent/units";
import { bareId } from "@/features/standby-check/model/images";
import type { Scope } from "@/features/standby-check/protocol-tasks";
import { type ContainerRef, unitOfContainer } from "@/protocol/container";
import { problemError } from "@/protocol/phrase";
import { toProblem } from "@/protocol/problem";

const makers = { docker: dockerMaker, podman: podmanMaker };

/** Creates the owner's volumes, networks and containers, without data. The containers stay stopped and held. */
export async function copyContainers(
  { needs: { containers: list = [] }, except }: Scope,
  owner: OwnerLink,
  record: CopyRecord,
): Promise<void> {
  if (list.some(({ engine }) => engine === "docker")) await systemctl("enable", "--now", "docker.service");
  for (const [index, needed] of list.entries()) {
    const [wanted, before] = [await owner.recipe(index), await readRecipe(needed)];
    const noted = record.changes.containers ?? [];
    if (!noted[index]) await record.note({ containers: [...noted, { needed, before }] });
    await explained(needed, async () => {
      await makeParts(needed, wanted, before);
      if (!wanted.container) throw new Error("the owner no longer has it");
      await requireSources(wanted.container, except);
      if (!needed.isMadeByUnit) await replaceContainer(needed, wanted.container);
    });
  }
}

export async function restoreContainers(record: CopyRecord): Promise<void> {
  for (const { needed, before } of [...(record.changes.containers ?? [])].reverse()) {
    if (!needed.isMadeByUnit) await explained(needed, () => replaceContainer(needed, before.container));
    const { volumes, networks } = await readRecipe(needed);
    // The engine keeps what another container uses.
    const remove = (kind: string, name: string) =>
      runCommand(needed.engine, [kind, "rm", "--", name], { accept: "any", timeoutMs: 0 });
    for (const name of Object.keys(networks)) if (!before.networks[name]) await remove("network", name);
    for (const [name, { Mountpoint }] of Object.entries(volumes))
      if (!before.volumes[name] && (await readdir(Mountpoint)).length === 0) await remove("volume", name);
  }
}

/** Leaves out the failed command, because a container's own arguments may be secret. */
const explained = ({ name }: ContainerRef, work: () => Promise<void>) =>
  work().catch((thrown: Error) => {
    const text = toProblem(thrown).detail.command?.stderr || thrown.message;
    throw problemError({
      code: "standby.container-not-made",
      params: { name, node: hostname() },
      detail: { text },
    });
  });

async function makeParts({ engine }: ContainerRef, wanted: Recipe, present: Recipe): Promise<void> {
  for (const [name, network] of Object.entries(wanted.networks))
    if (!present.networks[name]) await makers[engine].network(name, network);
  for (const [name, volume] of Object.entries(wanted.volumes)) {
    if (!present.volumes[name]) await makers[engine].volume(volume);
    const made = await readVolume({ engine, name });
    if (made?.Mountpoint !== volume.Mountpoint || made.Options?.device)
      throw new Error(`the volume ${name} is not the plain folder ${volume.Mountpoint}`);
  }
}

/** Null: only removes it. */
async function replaceContainer(ref: ContainerRef, wanted: Inspected | null): Promise<void> {
  const present = await readContainer(ref);
  if (!present || !wanted || digestOf(present) !== digestOf(wanted)) {
    if (present && !isHeld(await readHold(ref), present)) throw new Error("another container has its name");
    // Without --force, the engine refuses to remove a running container.
    if (present) await runCommand(ref.engine, ["rm", present.Id], { timeoutMs: 0 });
    if (wanted) await create(ref, wanted);
  }
  // The name of a protected container stays held.
  if (!existsSync(`/etc/systemd/system/${unitOfContainer(ref)}`))
    await (wanted ? freeName(ref) : writeHold(ref, null));
}

async function create(ref: ContainerRef, wanted: Inspected): Promise<void> {
  const image = { engine: ref.engine, id: wanted.Image, name: wanted.Config.Image };
  const hasName = !image.name.includes("@") && (await readImage(image))?.id === bareId(image.id);
  await writeHold(ref, { id: null, restart: wanted.HostConfig.RestartPolicy });
  await withSources(wanted, () => makers[ref.engine].container(wanted, hasName ? image.name : image.id));
  const made = await readContainer(ref);
  if (!made || digestOf(made) !== digestOf(wanted))
    throw new Error("the copy has other settings than the original");
}
