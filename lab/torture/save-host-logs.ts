import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { LabHost } from "@/lab/lab";

const sources = {
  "journal.log": ["journalctl", "--no-pager", "--output=short-precise", "--lines=5000"],
  "pacemaker.log": ["tail", "--lines=1500", "/var/log/pacemaker/pacemaker.log"],
  "cib.xml": ["cibadmin", "--query"],
};

/** Where a host does not answer, the file has the error. */
export async function saveHostLogs(hosts: LabHost[], folder: string): Promise<void> {
  await mkdir(folder, { recursive: true });
  for (const host of hosts)
    for (const [name, argv] of Object.entries(sources))
      await writeFile(join(folder, `${host.name}-${name}`), await host.run(argv).catch(String));
}
