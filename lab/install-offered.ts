import type { LabHost } from "@/lab/host";

/** Lets `apt-get install` on a host find what the lab offers. */
export async function readPackageLists(host: LabHost): Promise<void> {
  await host.run(["apt-get", "update"], { timeoutMs: 60_000 });
}

/** Installs packages that the lab offers, as the host's administrator would. Returns apt's output. */
export async function installOffered(host: LabHost, names: readonly string[]): Promise<string> {
  await readPackageLists(host);
  const install = ["apt-get", "install", "--yes", "--quiet", "--no-install-recommends"];
  return host.run(["env", "DEBIAN_FRONTEND=noninteractive", ...install, "--", ...names], {
    timeoutMs: 600_000,
  });
}
