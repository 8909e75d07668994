import { join } from "node:path";
import type { Lab, LabHost } from "@/lab/lab";
import { stage } from "@/lab/stage";
import { copyToHost } from "@/lab/stand/installed-console";
import { buildStep } from "@/lab/stand-ins/root";
import { repositoryFile } from "@/lab/stand-ins/rpm-systems";

/** As on EL 8, the system's tools have a Python of their own. */
const OF_TOOLS = "/usr/libexec/platform-python";
const SOURCE = "/srv/appstream";
const SPEC = `Name: python3.11
Version: 3.11
Release: 1
Summary: Stand-in for python3.11
License: as in Debian
AutoReqProv: no
%description
%install
install -D ${OF_TOOLS} %{buildroot}/usr/bin/python3.11
%files
/usr/bin/python3.11
`;
const patiently = { timeoutMs: 120_000 };

/** Makes a host of the el stand-in call itself EL 8, with conda-forge's 3.6 as its only /usr/bin/python3. Needs micromamba. */
export async function giveOldPython(lab: Lab, host: LabHost): Promise<void> {
  const made = await stage("python", [1], console.log, async (folder, scratch) => {
    const prefix = join(scratch, "python");
    const from = ["--override-channels", "--channel", "conda-forge"];
    await buildStep(["micromamba", "create", "--yes", "--quiet", "--prefix", prefix, ...from, "python=3.6"]);
    await buildStep([
      "tar",
      "--create",
      `--file=${folder}/python.tar`,
      `--directory=${prefix}`,
      "--exclude=*.a",
      "--exclude=site-packages",
      "bin/python3.6",
      "lib/python3.6",
    ]);
  });
  await copyToHost(lab, join(made, "python.tar"), host, "/root/python.tar");
  const tools = await host.run(["grep", "-rlI", "^#! */usr/bin/python3", "/usr/bin", "/usr/sbin"], patiently);
  for (const argv of [
    ["tar", "--extract", "--file=/root/python.tar", "--directory=/usr"],
    ["mv", "/usr/bin/python3.11", OF_TOOLS],
    ["sed", "--in-place", `1s,/usr/bin/python3[.0-9]*,${OF_TOOLS},`, ...tools.trim().split("\n")],
    ["ln", "--symbolic", "--force", "python3.6", "/usr/bin/python3"],
    ["sed", "--in-place", "s/^VERSION_ID=.*/VERSION_ID=8.9/", "/usr/lib/os-release"],
  ])
    await host.run(argv, patiently);
}

/** Offers such a host the package python3.11. */
export async function offerNewPython(host: LabHost): Promise<void> {
  await host.writeFile("/root/python.spec", SPEC);
  const macros = [`_rpmdir ${SOURCE}`, "_binary_payload w0.gzdio", "__spec_install_post %{nil}"];
  await host.run(
    ["rpmbuild", "-bb", ...macros.map((macro) => `--define=${macro}`), "/root/python.spec"],
    patiently,
  );
  await host.run(["createrepo_c", "--no-database", SOURCE], patiently);
  await host.writeFile("/etc/yum.repos.d/appstream.repo", repositoryFile("appstream", SOURCE, true));
}
