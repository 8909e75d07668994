import { readPolicies } from "@/agent/host/policies";
import { runCommand } from "@/agent/run-command";

/** Ed25519, which older agents require, unless FIPS mode or the server's policy for SSH forbids it. */
export async function readKeyType(): Promise<"ed25519" | "ecdsa"> {
  if ((await readPolicies()).fips) return "ecdsa";
  // -G prints the client's settings and connects to nothing. The client may not be installed yet.
  const settings = await runCommand("ssh", ["-G", "localhost"]).catch(() => null);
  const accepted = /^pubkeyaccepted\w+ (.*)$/m.exec(settings?.stdout ?? "")?.[1];
  return accepted && !accepted.split(",").includes("ssh-ed25519") ? "ecdsa" : "ed25519";
}
