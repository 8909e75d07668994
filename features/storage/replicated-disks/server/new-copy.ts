import { clusterDisksOf } from "@/compiler/editing/cluster-disks";
import { groupsOnDisk } from "@/features/storage/replicated-disks/model/drbd-resources";
import { type Copy, newDiskPackages } from "@/features/storage/replicated-disks/protocol-new-disk";
import type { InspectedCopy } from "@/features/storage/replicated-disks/server/inspect-copies";
import { newSecret, prepareEncryption } from "@/features/storage/replicated-disks/server/peer-secret";
import type { Definition } from "@/protocol/definition";
import { fileSystemPackages, fileSystemSchema } from "@/protocol/file-system";
import { phrase, problemError } from "@/protocol/phrase";
import { isSameAddress } from "@/protocol/subnet";
import type { ClusterParts } from "@/server/operations/engine/commander";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";
import { installOn } from "@/server/operations/steps/on-all-nodes";

/** Stands in the file until the node has a disk. The old server's path may name another disk on the new one. */
const NO_DEVICE = "/dev/understudy/no-disk";

/** The address of a node in the network that has the given address in `before`. */
export function addressBeside(
  before: Definition,
  given: string,
  after: Definition,
  node: string,
): string | null {
  const index = before.networks.findIndex(({ interfaces }) =>
    interfaces.some(({ address }) => isSameAddress(address, given)),
  );
  const isRenamed = ({ name }: { name: string }, at: number) =>
    at === index &&
    before.networks.length === after.networks.length &&
    !before.networks.some((each) => each.name === name);
  const now =
    after.networks.find(({ name }) => name === before.networks[index]?.name) ??
    after.networks.find(isRenamed);
  return now?.interfaces.find((each) => each.node === node)?.address ?? null;
}

/** Gives a node without a copy all that it needs but a disk: packages, DRBD's file and its handler. Returns both copies. */
export async function prepareCopy(
  run: OperationRun,
  parts: Pick<ClusterParts, "participant">,
  definition: Definition,
  { disk, drbd, source, node }: { disk: string; drbd: string; source: InspectedCopy; node: Participant },
): Promise<Copy[]> {
  const hostnameOf = ({ serverId }: Participant) => parts.participant(serverId).name;
  const { layout, settings } = source;
  const own = layout?.copies.find(({ hostname }) => hostname === hostnameOf(source.node));
  const former = layout?.copies.find((copy) => copy !== own);
  if (!layout || !own || !former) throw problemError({ code: "disk.made-by-others", params: { drbd } });
  const hostname = hostnameOf(node);
  const address =
    addressBeside(definition, own.address, definition, node.name) ??
    (former.hostname === hostname ? former.address : null);
  if (!address)
    throw problemError({ code: "disk.no-address", params: { node: node.name, network: own.address } });
  const copies = layout.copies.map((copy) => (copy === own ? own : { hostname, address, device: NO_DEVICE }));
  const groups = groupsOnDisk(definition, disk).map(({ name }) => name);
  const tools = clusterDisksOf(definition)
    .filter(({ group }) => groups.includes(group))
    .flatMap(({ fileSystem }) => fileSystemSchema.safeParse(fileSystem).data ?? [])
    .map((fileSystem) => fileSystemPackages[fileSystem]);
  await installOn(run, [node], [...newDiskPackages, ...tools]);
  if (source.isEncrypted) await prepareEncryption(run, [node]);
  await run.step(phrase("step.prepare-copy", { disk, node: node.name }), { node: node.name }, async () => {
    // The former server may still know the old secret.
    const secret = source.secretId ? newSecret() : null;
    const key = source.isEncrypted ? newSecret() : undefined;
    if (secret) await run.task(source.node, "drbd.set-secret", { drbd }, 260);
    await run.task(
      node,
      "drbd.prepare-copy",
      {
        drbd,
        ...layout,
        copies,
        settings,
        ...(secret && { secret }),
        key,
      },
      260,
    );
    if (key) await run.task(source.node, "drbd.set-key", { drbd, key }, 260);
    if (secret) await run.task(source.node, "drbd.set-secret", { drbd, secret }, 260);
  });
  return copies;
}
