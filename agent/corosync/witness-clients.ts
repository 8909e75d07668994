import { X509Certificate } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, readdir, rename } from "node:fs/promises";
import { join } from "node:path";
import { paths } from "@/agent/paths";
import { runCommand } from "@/agent/run-command";
import { writeAtomically } from "@/agent/write-atomically";
import { ifMissing } from "@/common/if-missing";

const REVOKED = ".revoked";

/** Notes whose certificate (DER) this is. Returns whether it was revoked. */
export async function registerClient(serverId: string, clusterName: string, der: Buffer): Promise<boolean> {
  const { subject, fingerprint256 } = new X509Certificate(der);
  // A node could otherwise get the authority or another cluster's key revoked as its own.
  if (subject !== `CN=${clusterName}`) throw new Error(`The certificate is not one of ${clusterName}`);
  const folder = join(paths.witnessClients, serverId);
  const file = join(folder, fingerprint256.replaceAll(":", ""));
  if (existsSync(file + REVOKED)) return true;
  await mkdir(folder, { recursive: true, mode: 0o700 });
  if (!existsSync(file)) await writeAtomically(file, der, 0o600);
  return false;
}

/**
 * Marks a server's certificates as distrusted in the database of corosync-qnetd. NSS reads that mark at each handshake, so
 * other clusters suffer no restart; it would cache a revocation list for minutes. Returns whether the server had any.
 */
export async function revokeClient(serverId: string): Promise<boolean> {
  const folder = join(paths.witnessClients, serverId);
  const names = await readdir(folder).catch(ifMissing([]));
  for (const name of names.filter((each) => /^\w+$/.test(each))) {
    const file = join(folder, name);
    await runCommand("certutil", ["-A", "-d", paths.witnessServing, "-n", name, "-t", "p,p,p", "-i", file]);
    await rename(file, file + REVOKED);
  }
  return names.length > 0;
}
