import { lookup } from "node:dns/promises";
import { existsSync } from "node:fs";
import { authorize, readOwners } from "@/agent/ssh/authorized-keys";
import { deleteKeys } from "@/agent/ssh/keys";
import type { ClusterDisk } from "@/compiler/editing/cluster-disks";
import { copiesFolder } from "@/features/storage/remote-site/agent/received-copies";
import { idSchema } from "@/protocol/names";
import { problemError } from "@/protocol/phrase";

const RRSYNC = "/usr/bin/rrsync";
const ANY_ADDRESS = ["0.0.0.0/0", "::/0"];

/** @throws ProblemError `site.no-rrsync` */
export function requireRrsync(): void {
  if (!existsSync(RRSYNC)) throw problemError({ code: "site.no-rrsync", params: { file: RRSYNC } });
}

/**
 * Lets exactly these nodes write to the link's folder of copies. A node is listed once for each of its addresses. Keys that
 * work from any address stay so unless `narrows`: only the console can test whether the link survives it.
 */
export async function acceptFrom(
  disk: ClusterDisk,
  link: string,
  peers: readonly { host: string | undefined; publicKey: string }[],
  narrows = false,
): Promise<void> {
  const folder = copiesFolder(disk, link);
  // The SSH server passes the folder to a shell.
  if (!/^[\w./-]+$/.test(folder))
    throw problemError({ code: "site.odd-mount-point", params: { mountPoint: disk.mountPoint } });
  const staysOpen =
    !narrows &&
    (await readOwners()).some(({ owner, from }) => owner === link && (from ?? "/0").endsWith("/0"));
  const addressesByKey = new Map<string, string[]>();
  for (const { host, publicKey } of peers) {
    // Without UseDNS, the SSH server matches no names.
    const addresses =
      host && !staysOpen ? (await lookup(host, { all: true })).map(({ address }) => address) : ANY_ADDRESS;
    addressesByKey.set(publicKey, [...(addressesByKey.get(publicKey) ?? []), ...addresses]);
  }
  await authorize(
    link,
    [...addressesByKey].map(([publicKey, addresses]) => ({
      publicKey,
      addresses,
      command: `${RRSYNC} ${folder}`,
    })),
  );
}

/** Deletes the authorised and the own keys of the links that match. */
export async function forgetLinks(matches: (link: string) => boolean): Promise<void> {
  for (const { owner, command } of await readOwners())
    if (command.startsWith(RRSYNC) && matches(owner)) await authorize(owner, []);
  await deleteKeys((name) => idSchema.safeParse(name).success && matches(name));
}
