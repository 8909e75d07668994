import { stat } from "node:fs/promises";
import type { Config } from "@/server/config";
import { keptSecret } from "@/server/identity/kept-secret";
import { authorityIsSealed } from "@/server/identity/sealed-certificates";
import { StartFault } from "@/server/start/start-fault";

const BYTES = 32;

/**
 * What everything secret at rest is sealed with: passwords of fence devices in the database, the CA's key and the console's in
 * their files. Made at the first start. It may lie apart from what it seals (UNDERSTUDY_SECRETS_KEY_FILE).
 * @throws StartFault naming the file where it is missing though something was sealed with it, or others may read it
 */
export async function openSecretsKey({
  dataDir,
  secretsKeyFile: file,
}: Pick<Config, "dataDir" | "secretsKeyFile">): Promise<Buffer> {
  const found = await stat(file).catch((error: NodeJS.ErrnoException) => {
    if (error.code === "ENOENT") return null;
    throw new StartFault(`${file}, the key that encrypts stored secrets, cannot be read.`, { cause: error });
  });
  if (found && (found.mode & 0o077) !== 0)
    throw new StartFault(
      `${file}, the key that encrypts stored secrets, can be read by others than its owner. Run chmod 600 on it. If others may have read it, see "When something leaked" in the manual (Help ▸ Manual).`,
    );
  if (!found && (await authorityIsSealed(dataDir)))
    throw new StartFault(
      `${file} is missing, and the secrets in ${dataDir} cannot be decrypted without it. Nothing was changed. Restore it, or set UNDERSTUDY_SECRETS_KEY_FILE to its path. If it is lost: move ${dataDir}/certificates away, and join every server again.`,
    );
  return keptSecret(file, BYTES);
}
