import { lstat, readFile } from "node:fs/promises";
import { join } from "node:path";
import { ifMissing } from "@/common/if-missing";
import type { HostPolicies } from "@/protocol/host-report";

/** Reads what is in force now, not what is configured for the next start. A kernel without a module lacks its file. */
export async function readPolicies(root = "/"): Promise<HostPolicies> {
  const read = async (file: string) => (await readFile(join(root, file), "utf8").catch(ifMissing(""))).trim();
  const [selinux, apparmor, fips, networkManager] = await Promise.all([
    read("sys/fs/selinux/enforce"),
    read("sys/module/apparmor/parameters/enabled"),
    read("proc/sys/crypto/fips_enabled"),
    // systemd keeps this link while the service runs.
    lstat(join(root, "run/systemd/units/invocation:NetworkManager.service")).catch(ifMissing(null)),
  ]);
  // Until a policy is loaded, every process has this context, and no file has a label.
  const lacksPolicy = selinux === "0" && (await read("proc/self/attr/current")).startsWith("kernel");
  return {
    selinux: selinux === "" || lacksPolicy ? "off" : selinux === "0" ? "permissive" : "enforcing",
    apparmor: apparmor === "Y",
    fips: fips === "1",
    networkManager: networkManager !== null,
  };
}
