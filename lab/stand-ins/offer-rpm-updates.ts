import type { LabHost } from "@/lab/host";
import { rpmbuild } from "@/lab/stand-ins/repack-rpm";
import { repositoryFile, rpmSystems } from "@/lab/stand-ins/rpm-systems";

const SOURCE = "/srv/updates";
const patiently = { timeoutMs: 120_000 };
const ADVISORY = "LAB-SA-1";

/**
 * Offers an RPM stand-in the next release of packages, from a repository `updates` on its own disk. The security advisory
 * {@link ADVISORY} names those of `security`. Call it once per host.
 */
export async function offerRpmUpdates(
  host: LabHost,
  { security, other }: { security: readonly string[]; other: readonly string[] },
): Promise<void> {
  await host.run(rpmbuild([...security, ...other], 2, SOURCE), patiently);
  await host.run(["createrepo_c", "--no-database", SOURCE], patiently);
  if (security.length > 0) {
    await host.writeFile(`${SOURCE}/updateinfo.xml`, await advisoryFor(host, security));
    await host.run(["modifyrepo_c", `${SOURCE}/updateinfo.xml`, `${SOURCE}/repodata`], patiently);
  }
  const { repositoryFolder } = host.packageManager === "zypper" ? rpmSystems.suse : rpmSystems.el;
  await host.writeFile(`${repositoryFolder}/updates.repo`, repositoryFile("updates", SOURCE, true));
}

async function advisoryFor(host: LabHost, names: readonly string[]): Promise<string> {
  const attributes =
    'name="%{NAME}" epoch="%{EPOCHNUM}" version="%{VERSION}" release="%{RELEASE}" arch="%{ARCH}"';
  const format = `<package ${attributes}><filename>%{NAME}.rpm</filename></package>`;
  const files = names.map((name) => `${SOURCE}/${name}.rpm`);
  const packages = await host.run(["rpm", "--query", "--queryformat", format, "--package", ...files]);
  return `<?xml version="1.0" encoding="UTF-8"?>
<updates>
  <update from="lab" status="stable" type="security" version="1">
    <id>${ADVISORY}</id>
    <title>Security update for ${names.join(", ")}</title>
    <severity>Important</severity>
    <issued date="${Math.floor(Date.now() / 1000)}"/>
    <description>An advisory of the lab.</description>
    <pkglist><collection>${packages}</collection></pkglist>
  </update>
</updates>
`;
}
