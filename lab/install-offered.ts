import type { LabHost } from "@/lab/host";

const commands = {
  apt: {
    refresh: ["apt-get", "update"],
    install: [
      ...["env", "DEBIAN_FRONTEND=noninteractive"],
      ...["apt-get", "install", "--yes", "--quiet", "--no-install-recommends", "--"],
    ],
  },
  dnf: { refresh: ["dnf", "makecache"], install: ["dnf", "--assumeyes", "install"] },
  zypper: { refresh: ["zypper", "refresh"], install: ["zypper", "--non-interactive", "install", "--"] },
};

/** Lets a host's package manager find what the lab offers. */
export async function readPackageLists(host: LabHost): Promise<void> {
  await host.run(commands[host.packageManager].refresh, { timeoutMs: 60_000 });
}

/** Installs packages from the lab's source, as the host's administrator would. Returns the package manager's output. */
export async function installOffered(host: LabHost, names: readonly string[]): Promise<string> {
  const prepared = await host.prepared();
  const missing = names.filter((name) => !prepared?.packages.includes(name));
  if (missing.length === 0) return "";
  await host.offer(missing);
  await readPackageLists(host);
  return host.run([...commands[host.packageManager].install, ...missing], { timeoutMs: 600_000 });
}
