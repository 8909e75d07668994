import type { Config } from "@/server/config";
import { readIdentity } from "@/server/http/tls-files";
import { readClientSecret } from "@/server/identity/provider/client-secret";
import { openSecretsKey } from "@/server/identity/secrets-key";
import { checkPorts, type ListenOn } from "@/server/start/ports";
import { StartFault } from "@/server/start/start-fault";

/** Where browsers and agents connect. */
export const portsOf = (config: Pick<Config, "port" | "bind" | "agentPort" | "agentBind">) => ({
  browsers: {
    port: config.port,
    bind: config.bind,
    settings: { port: "UNDERSTUDY_PORT", bind: "UNDERSTUDY_BIND" },
  } satisfies ListenOn,
  agents: {
    port: config.agentPort,
    bind: config.agentBind,
    settings: { port: "UNDERSTUDY_AGENT_PORT", bind: "UNDERSTUDY_AGENT_BIND" },
  } satisfies ListenOn,
});

/**
 * Tries everything that settings name, before anything is started. The data directory must be claimed.
 * @throws StartFault with one sentence for each fault
 */
export async function checkSettings(config: Config): Promise<void> {
  const { browsers, agents } = portsOf(config);
  const checked = await Promise.allSettled([
    checkPorts([browsers, agents]),
    config.tls.mode === "files" && readIdentity(config.tls.certificateFile, config.tls.keyFile),
    config.provider && readClientSecret(config.provider.secretFile),
    openSecretsKey(config),
  ]);
  const faults = checked.flatMap((each) => (each.status === "rejected" ? [each.reason as unknown] : []));
  const unforeseen = faults.find((fault) => !(fault instanceof StartFault));
  if (unforeseen) throw unforeseen;
  const known = faults.filter((fault) => fault instanceof StartFault);
  if (known.length === 0) return;
  throw new StartFault(known.map(({ message }) => message).join("\n"), {
    canPass: known.every(({ canPass }) => canPass),
  });
}
