import { createPrivateKey } from "node:crypto";
import { readFile } from "node:fs/promises";
import { createSecureContext } from "node:tls";
import { utf16EncodingOf } from "@/protocol/utf-16";
import { certificatesIn, tidyPem } from "@/server/pem";
import { StartFault } from "@/server/start/start-fault";

/** What TLS is spoken with. */
export interface TlsIdentity {
  key: string;
  cert: string;
}

/** @throws StartFault naming the file that is wrong */
export async function readIdentity(certificateFile: string, keyFile: string): Promise<TlsIdentity> {
  const chainPem = await readTlsFile("UNDERSTUDY_TLS_CERTIFICATE", certificateFile);
  const keyPem = await readTlsFile("UNDERSTUDY_TLS_KEY", keyFile);
  const chain = parsed(
    () => certificatesIn(chainPem),
    `${certificateFile} (UNDERSTUDY_TLS_CERTIFICATE) does not contain a certificate in PEM format.`,
  );
  const key = parsed(
    () => createPrivateKey(keyPem),
    `${keyFile} (UNDERSTUDY_TLS_KEY) does not contain a private key in PEM format without a passphrase.`,
  );
  const own = chain.find((each) => each.checkPrivateKey(key));
  if (!own)
    throw new StartFault(
      `The key in ${keyFile} does not belong to the certificate in ${certificateFile}. Set UNDERSTUDY_TLS_CERTIFICATE and UNDERSTUDY_TLS_KEY to files that belong together.`,
    );
  // TLS sends the server's own certificate first.
  const identity = { key: keyPem, cert: [own, ...chain.filter((each) => each !== own)].join("") };
  parsed(() => createSecureContext(identity), `${certificateFile} cannot be used for TLS.`);
  return identity;
}

/** Also reads UTF-16, indented lines, and files that were joined without a line end between them. */
async function readTlsFile(setting: string, file: string): Promise<string> {
  const bytes = await readFile(file).catch((cause: NodeJS.ErrnoException) => {
    const reason = cause.code === "ENOENT" ? "does not exist" : "cannot be read by the console's user";
    throw new StartFault(`${file} (${setting}) ${reason}.`, { cause });
  });
  return tidyPem(new TextDecoder(utf16EncodingOf(bytes) ?? "utf-8").decode(bytes));
}

function parsed<T>(parse: () => T, fault: string): T {
  try {
    return parse();
  } catch (cause) {
    throw new StartFault(fault, { cause });
  }
}
