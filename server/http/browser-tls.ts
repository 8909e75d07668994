import { stat } from "node:fs/promises";
import type { Server } from "node:https";
import type { Attention } from "@/protocol/attention";
import type { BrowserTls } from "@/server/config";
import { certificateAttention } from "@/server/http/certificate-attention";
import { readIdentity, type TlsIdentity } from "@/server/http/tls-files";
import type { CertificateAuthority } from "@/server/identity/certificate-authority";
import type { Log } from "@/server/log";

const LOOKED_AT_EVERY_MS = 60_000;

/** The certificate for browsers; null: the port speaks plain HTTP. @throws StartFault naming the file that is wrong */
export async function tlsIdentity(
  tls: BrowserTls,
  authority: Pick<CertificateAuthority, "server">,
): Promise<TlsIdentity | null> {
  if (tls.mode === "own") return { key: authority.server.keyPem, cert: authority.server.certificatePem };
  return tls.mode === "files" ? readIdentity(tls.certificateFile, tls.keyFile) : null;
}

/** Whether a browser that was here once may be told to come by TLS ever after. Not with a certificate it has to be talked into. */
export const isStrict = ({ mode }: BrowserTls): boolean => mode === "files" || mode === "proxy";

/**
 * Serves with a renewed certificate within a minute after its files changed; with the one before while they are
 * half-written. Warns before the served certificate expires. Returns a function that ends the watch.
 */
export function keepCertificate(
  server: Server,
  { certificateFile, keyFile }: Extract<BrowserTls, { mode: "files" }>,
  log: Log,
  showAttention: (items: Attention[]) => void,
  everyMs = LOOKED_AT_EVERY_MS,
): () => void {
  const stamp = async () =>
    (await Promise.all([certificateFile, keyFile].map((file) => stat(file))))
      .map(({ mtimeMs }) => mtimeMs)
      .join();
  let served: { stamp: string; cert: string } | undefined;
  const look = async () => {
    const now = await stamp();
    if (now === served?.stamp) return;
    const identity = await readIdentity(certificateFile, keyFile);
    server.setSecureContext(identity);
    if (served) log.info({ certificateFile }, "browsers get the renewed certificate");
    served = { stamp: now, cert: identity.cert };
  };
  const looking = async () => {
    await look().catch((error: unknown) =>
      log.warn({ error }, "the certificate for browsers could not be read again"),
    );
    if (served) showAttention(certificateAttention(certificateFile, served.cert, Date.now()));
  };
  void looking();
  const timer = setInterval(looking, everyMs).unref();
  return () => clearInterval(timer);
}
