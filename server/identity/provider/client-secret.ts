import { readFile, stat } from "node:fs/promises";
import { StartFault } from "@/server/start/start-fault";

/** The client's secret from its file, which nobody but its owner may read. @throws StartFault naming the file that will not do */
export async function readClientSecret(file: string): Promise<string> {
  const what = `${file}, with the secret of the identity provider's client,`;
  const { mode } = await stat(file).catch((cause: unknown) => {
    throw new StartFault(`${what} cannot be read.`, { cause });
  });
  if ((mode & 0o077) !== 0)
    throw new StartFault(
      `${what} can be read by others than its owner. Run chmod 600 on it; if others may have seen it, make a new secret.`,
    );
  const secret = (await readFile(file, "utf8")).trim();
  if (secret === "") throw new StartFault(`${what} is empty.`);
  return secret;
}
