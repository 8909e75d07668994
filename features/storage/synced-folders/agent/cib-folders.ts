import { readFile } from "node:fs/promises";
import { keptWhileSame } from "@/agent/host/kept";
import { readCib as queryCib } from "@/agent/pacemaker/cib";
import { runCommand } from "@/agent/run-command";
import { whileLocked } from "@/agent/while-locked";
import { ifMissing } from "@/common/if-missing";
import { readCib } from "@/compiler/cib-model/read";
import { CIB_FILE } from "@/features/storage/synced-folders/agent/places";
import { foldersOf, isHeldBack } from "@/features/storage/synced-folders/compiler/folders";
import {
  mountBarOf,
  mountBarsIn,
  mountBarXml,
  placementsIn,
  placementXml,
} from "@/features/storage/synced-folders/compiler/placement";
import { PLACEMENT_PREFIX, type Placement } from "@/features/storage/synced-folders/protocol";
import { problemError } from "@/protocol/phrase";

function foldersIn(xml: string) {
  const isUsed = xml.includes('type="synced-folder"') || xml.includes(PLACEMENT_PREFIX);
  const { configuration } = isUsed ? readCib(xml) : { configuration: {} };
  const folders = foldersOf({ configuration }).map((folder) => ({
    ...folder,
    isHeldBack: isHeldBack({ configuration }, folder.resource),
  }));
  return { folders, placements: placementsIn(configuration), mountBars: mountBarsIn(configuration) };
}

/** From Pacemaker's file, so that an idle node starts no program. */
export const readStoredFolders = keptWhileSame([CIB_FILE], async () =>
  foldersIn(await readFile(CIB_FILE, "utf8").catch(ifMissing(""))),
);

export async function requireStoredFolder(id: string) {
  const folder = (await readStoredFolders()).folders.find((each) => each.id === id);
  if (!folder) throw problemError({ code: "folder.unknown", params: { path: id } });
  return folder;
}

/**
 * Changes a folder's placement in the live CIB, and points it at the folder's present group. Deletes that of a deleted folder.
 * `change` gets and returns null for none.
 */
export const changePlacement = (
  id: string,
  change: (before: Placement | null) => Placement | null,
): Promise<Placement | null> =>
  whileLocked(`@folder-${id}`, async () => {
    const { folders, placements, mountBars } = foldersIn(await queryCib());
    const before = placements.get(id);
    const group = folders.find((each) => each.id === id)?.group;
    const placement = group ? change(before?.placement ?? null) : null;
    const wanted = group && placement ? { group, placement } : undefined;
    const barred = mountBars.get(id);
    await writeConstraint(
      PLACEMENT_PREFIX + id,
      before && placementXml(id, before),
      wanted && placementXml(id, wanted),
    );
    await writeConstraint(
      mountBarOf(id),
      barred && mountBarXml(id, barred),
      wanted && mountBarXml(id, wanted.group),
    );
    return placement;
  });

async function writeConstraint(
  name: string,
  before: string | undefined,
  xml: string | undefined,
): Promise<void> {
  if (xml === before) return;
  // A change without quorum could later win over the majority's CIB.
  const { stdout } = await runCommand("crm_node", ["--quorum"], { accept: "any" });
  if (stdout.trim() !== "1") throw problemError({ code: "folder.no-quorum" });
  const action = xml ? (before ? "--replace" : "--create") : "--delete";
  await runCommand("cibadmin", [action, "--scope", "constraints", "--xml-pipe"], {
    input: xml ?? `<rsc_location id="${name}"/>`,
    timeoutMs: 30_000,
  });
}
