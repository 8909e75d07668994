import { mkdir, symlink } from "node:fs/promises";
import { join } from "node:path";
import { expect, it } from "vitest";
import { readPolicies } from "@/agent/host/policies";
import { temporaryFolder } from "@/agent/testing/files";

const rootWith = (selinux: string, apparmor: string, fips: string) =>
  temporaryFolder({
    "sys/fs/selinux/enforce": selinux,
    "sys/module/apparmor/parameters/enabled": apparmor,
    "proc/sys/crypto/fips_enabled": fips,
  });

const off = { selinux: "off", apparmor: false, fips: false, networkManager: false };

it("what the kernel lacks or has switched off is off", async () => {
  expect(await readPolicies(temporaryFolder())).toEqual(off);
  expect(await readPolicies(rootWith("0", "N\n", "0\n"))).toEqual({ ...off, selinux: "permissive" });
});

it("reads what is in force", async () => {
  const root = rootWith("1", "Y\n", "1\n");
  await mkdir(join(root, "run/systemd/units"), { recursive: true });
  await symlink("an-invocation-id", join(root, "run/systemd/units/invocation:NetworkManager.service"));
  expect(await readPolicies(root)).toEqual({
    selinux: "enforcing",
    apparmor: true,
    fips: true,
    networkManager: true,
  });
});
