import { readFile } from "node:fs/promises";
import { keptWhileSame } from "@/agent/host/kept";
import { ifMissing } from "@/agent/if-missing";
import { readCib as queryCib } from "@/agent/pacemaker/cib";
import { runCommand } from "@/agent/run-command";
import { whileLocked } from "@/agent/while-locked";
import { readCib } from "@/compiler/cib-model/read";
import { CIB_FILE } from "@/features/synced-folders/agent/places";
import { foldersOf, isHeldBack } from "@/features/synced-folders/compiler/folders";
import { placementsIn, placementXml } from "@/features/synced-folders/compiler/placement";
import { PLACEMENT_PREFIX, type Placement } from "@/features/synced-folders/protocol";
import { problemError } from "@/protocol/phrase";

function foldersIn(xml: string) {
  const isUsed = xml.includes('type="synced-folder"') || xml.includes(PLACEMENT_PREFIX);
  const { configuration } = isUsed ? readCib(xml) : { configuration: {} };
  const folders = foldersOf({ configuration }).map((folder) => ({
    ...folder,
    isHeldBack: isHeldBack({ configuration }, folder.resource),
  }));
  return { folders, placements: placementsIn(configuration) };
}

/** From Pacemaker's file, so that an idle node starts no program. */
export const readStoredFolders = keptWhileSame([CIB_FILE], async () =>
  foldersIn(await readFile(CIB_FILE, "utf8").catch(ifMissing(""))),
);

/**
 * Changes a folder's placement in the live CIB, and points it at the folder's present group. Deletes that of a deleted folder.
 * `change` gets and returns null for none.
 */
export const changePlacement = (
  id: string,
  change: (before: Placement | null) => Placement | null,
): Promise<Placement | null> =>
  whileLocked(`@folder-${id}`, async () => {
    const { folders, placements } = foldersIn(await queryCib());
    const before = placements.get(id);
    const group = folders.find((each) => each.id === id)?.group;
    const placement = group ? change(before?.placement ?? null) : null;
    const xml = group && placement && placementXml(id, { group, placement });
    if ((xml ?? null) === (before ? placementXml(id, before) : null)) return placement;
    // A change without quorum could later win over the majority's CIB.
    const { stdout } = await runCommand("crm_node", ["--quorum"], { accept: "any" });
    if (stdout.trim() !== "1") throw problemError({ code: "folder.no-quorum" });
    const action = xml ? (before ? "--replace" : "--create") : "--delete";
    await runCommand("cibadmin", [action, "--scope", "constraints", "--xml-pipe"], {
      input: xml ?? `<rsc_location id="${PLACEMENT_PREFIX}${id}"/>`,
      timeoutMs: 30_000,
    });
    return placement;
  });
