import type { LabHost } from "@/lab/lab";

/** Makes nginx serve a folder. `more`: further directives of that server. */
export async function writeSite(hosts: readonly LabHost[], folder: string, more = ""): Promise<void> {
  for (const host of hosts)
    await host.writeFile(
      "/etc/nginx/sites-available/default",
      `server { listen 80; root ${folder}; ${more} }\n`,
    );
}
