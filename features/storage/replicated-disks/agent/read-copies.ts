import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { keptWhileSame } from "@/agent/host/kept";
import { paths } from "@/agent/paths";
import { readCib } from "@/compiler/cib-model/read";
import { readOwnFile, setupIn } from "@/features/storage/replicated-disks/agent/own-file";
import { fenceConstraintOf } from "@/features/storage/replicated-disks/compiler/fence-constraint";
import { drbdClonesIn } from "@/features/storage/replicated-disks/model/drbd-clones";
import { type DrbdCopy, drbdNameSchema } from "@/features/storage/replicated-disks/protocol";

const CIB_FILE = join(paths.cib, "cib.xml");

/** From Pacemaker's file: an idle node starts no program for it. */
const readConstraints = keptWhileSame([CIB_FILE], async (): Promise<DrbdCopy[]> => {
  const xml = await readFile(CIB_FILE, "utf8").catch(() => "");
  if (!xml.includes('"drbd_resource"')) return [];
  const { configuration } = readCib(xml);
  return drbdClonesIn(configuration)
    .filter(({ drbd }) => drbdNameSchema.safeParse(drbd).success)
    .map(({ drbd }) => {
      const { allowed = null, alsoAllowed } = fenceConstraintOf(configuration.constraints ?? [], drbd) ?? {};
      return { resource: drbd, allowedOn: allowed, ...(alsoAllowed && { alsoAllowedOn: alsoAllowed }) };
    });
});

/** What this server has of each replicated disk of its cluster, also while DRBD does not run. */
export const readDrbdCopies = async (): Promise<DrbdCopy[]> =>
  Promise.all(
    (await readConstraints()).map(async (copy) => {
      const file = await readOwnFile(copy.resource);
      return file === null ? copy : { ...copy, setup: await setupIn(file) };
    }),
  );
