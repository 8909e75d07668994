import { existsSync } from "node:fs";
import { mkdir, realpath, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import { writeAtomically } from "@/agent/write-atomically";
import { ifMissing } from "@/common/if-missing";
import { keptFolders } from "@/features/service-protection/agent/kept-data";
import { type ServiceRecord, updateRecord } from "@/features/service-protection/agent/records";
import type { ProtectedService } from "@/features/service-protection/protocol";
import { containerOfUnit } from "@/protocol/container";

const NOTE = "DATA-MOVED.txt";

const guardsOf = ({ units, jobUnits }: ProtectedService) =>
  [...units, ...jobUnits]
    .filter((unit) => !containerOfUnit(unit))
    .map((unit) => `/etc/systemd/system/${unit}.d/understudy-data-moved.conf`);

const noteOf = (
  record: ServiceRecord,
) => `Understudy moved this folder's data to a cluster, and it has not come back.

The cluster had it in ${record.service.directory}/data. After Stop Protecting, the chosen node has the newest data.
Old data from before the protection, unless released since: ${keptFolders(record).join(", ") || "none"}

The service does not start by itself here. To run it on this server again:
1. Make sure that it runs nowhere else.
2. Put its data into each data folder, and delete this file there.
3. Enable its units and cron jobs. Create a container again, so that its restart policy applies.
`;

/** For a server that has given its data away. This guard needs no agent, and ends when a person deletes the notes. */
export async function guardMovedData(record: ServiceRecord): Promise<void> {
  const lines = [
    "# This server does not have the service's data. The file named below says what to do.",
    "[Unit]",
  ];
  for (const folder of record.service.folders) {
    // A crash in the middle of a hand-over can leave no folder.
    if (!existsSync(folder)) await mkdir(folder, { recursive: true });
    if ((await realpath(folder)) === folder) await writeAtomically(join(folder, NOTE), noteOf(record), 0o644);
    lines.push(`AssertPathExists=!${join(folder, NOTE).replaceAll("%", "%%")}`);
  }
  for (const file of record.service.folders.length > 0 ? guardsOf(record.service) : []) {
    await mkdir(dirname(file), { recursive: true });
    await writeAtomically(file, `${lines.join("\n")}\n`, 0o644);
  }
}

/** The cluster brings the data to this server again. */
export async function unguardMovedData(service: ProtectedService): Promise<void> {
  if (service.folders.some((folder) => existsSync(join(folder, NOTE))))
    await updateRecord(service, { wasOrigin: true });
  for (const file of [...service.folders.map((folder) => join(folder, NOTE)), ...guardsOf(service)])
    await rm(file).catch(ifMissing(null));
}
