import { isFencingEnabled, resourceIds } from "@/compiler/editing/cluster-objects";
import { withGroup } from "@/compiler/editing/edit-groups";
import type { FoundService } from "@/features/service-discovery/protocol";
import { proposedName } from "@/features/service-protection/model/names";
import { outermost } from "@/features/service-protection/model/related-services";
import { lackOfSpace } from "@/features/service-protection/model/space";
import { SYNCED_ROOT } from "@/features/service-protection/model/synced-store";
import type { Choice } from "@/features/service-protection/protocol";
import type { DataSize } from "@/features/service-protection/server/plan-data";
import type { Destination, Planning } from "@/features/service-protection/server/planning";
import type { Storage } from "@/features/service-protection/server/storage";
import { FILES_MAX, folderSettingsSchema } from "@/features/storage/synced-folders/protocol";
import { groupDefinitionSchema } from "@/protocol/definition";
import { phrase } from "@/protocol/phrase";
import { type Phrase, toProblem } from "@/protocol/problem";
import { isInDirectory } from "@/protocol/unmounted-data";
import type { Participant } from "@/server/operations/engine/operation-run";
import { requireNode } from "@/server/operations/executors/node-operations";
import { requireFreeNames } from "@/server/operations/steps/member-steps";

const READS_ALL_NAMES = { deadlineSeconds: 300 };
/** As on a disk. The users of a container have no names on its server. */
const owners = "numbers";

/** One synchronised folder for all data folders. `id`: of the new protection. */
export async function planFolder(
  { hub }: Pick<Planning, "hub">,
  { definition: before, isNew }: Destination,
  choice: Choice,
  { found, bytes, files }: DataSize & { found: FoundService["data"] },
  id: string,
): Promise<Storage> {
  const group = choice.name ?? proposedName(choice.services[0] ?? "", resourceIds(before));
  requireFreeNames(before, [group]);
  const folders = outermost(choice.folders);
  // An earlier protection under this name may have left its copy.
  const directory = `${SYNCED_ROOT}/${group}-${id.slice(0, 8)}`;
  const settings = folderSettingsSchema.parse({ directory, owners, port: choice.sshPort });
  const storage: Storage = {
    group,
    mountPoint: directory,
    definition: withGroup(before, groupDefinitionSchema.parse({ name: group, resources: [] })),
    newFolder: { type: "folder.synchronise", group, settings, reason: "" },
    bytesOnSource: bytes,
    refusals: databaseRefusals(found, folders),
    warnings: [
      ...folders.map((folder) => phrase("protection.folder-may-lose", { folder })),
      phrase("protection.move-may-lag"),
    ],
    steps: [phrase("protection.will-synchronise", { directory: SYNCED_ROOT })],
  };
  if (before.nodes.length < 2) storage.refusals.push(phrase("folder.one-node"));
  if (files > FILES_MAX)
    storage.refusals.push(phrase("protection.too-many-files", { files, max: FILES_MAX }));
  if (storage.refusals.length === 0)
    await askNodes({ hub }, before.nodes, requireNode(before, choice.node), folders, storage);
  if (!isNew && !isFencingEnabled(before)) storage.refusals.push(phrase("protection.needs-fencing"));
  return storage;
}

const databaseRefusals = (found: FoundService["data"], folders: readonly string[]): Phrase[] =>
  found
    .filter(({ path, content }) => content !== "files" && folders.some((each) => isInDirectory(path, each)))
    .map(({ path, content }) =>
      content === "mariadb" || content === "postgresql"
        ? phrase("protection.replicate-database", { path })
        : phrase("protection.database-needs-disk", { path }),
    );

/** Adds what they find to the plan. */
async function askNodes(
  { hub }: Pick<Planning, "hub">,
  nodes: readonly Participant[],
  source: Participant,
  folders: readonly string[],
  { mountPoint, refusals, warnings }: Storage,
): Promise<void> {
  const check = ({ serverId, name }: Participant, directory: string) =>
    hub
      .runTask(serverId, "folder.check", { directory, owners, excludes: [] }, READS_ALL_NAMES)
      .catch((thrown) => {
        const refusal = refusalOf(thrown, name);
        if (!refusals.some(({ fallback }) => fallback === refusal.fallback)) refusals.push(refusal);
      });
  let bytes = 0;
  for (const folder of folders) {
    const checked = await check(source, folder);
    if (!checked?.exists) continue;
    bytes += checked.bytes;
    const files = await hub.runTask(source.serverId, "service.inspect-files", { folder }, READS_ALL_NAMES);
    refusals.push(...files.refusals);
    warnings.push(...files.warnings);
  }
  for (const node of nodes) {
    const checked = await check(node, mountPoint);
    const lack = checked && lackOfSpace(bytes, checked.freeBytes);
    if (lack) refusals.push(phrase("protection.no-space", { ...lack, place: `${node.name}:${SYNCED_ROOT}` }));
  }
}

function refusalOf(thrown: unknown, node: string): Phrase {
  const { code, params, message } = toProblem(thrown);
  if (code === "folder.no-ssh") return phrase("protection.no-ssh", { node });
  if (code === "folder.database") return phrase("protection.database-needs-disk", { path: `${params.path}` });
  if (!code.startsWith("folder.")) throw thrown;
  return { code, params, fallback: message };
}
