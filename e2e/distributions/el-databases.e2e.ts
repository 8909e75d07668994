import { installCrashAndRemove, test } from "@/e2e/distributions/database-cases";
import { expect } from "@/e2e/stand";
import type { LabHost } from "@/lab/lab";
import { repositoryFile } from "@/lab/stand-ins/rpm-systems";

test.use({ standName: "el-databases", labOptions: { suite: "el", servers: 3 } });
test.setTimeout(840_000);

/** As on EL 9, where dnf hides PostgreSQL 15 until its stream is enabled. */
async function hideInStream(host: LabHost): Promise<void> {
  const format = "--queryformat=%{name}-0:%{evr}.%{arch}";
  const rpm = await host.run(["rpm", "-qp", format, "/opt/packages/base/postgresql-server.rpm"]);
  const data = `name: postgresql, stream: "15", version: 1, context: lab, arch: noarch, summary: s, description: d,
    license: {module: [MIT]}, artifacts: {rpms: ["${rpm}"]}`;
  await host.run(["mkdir", "-p", "/srv/modules"]);
  await host.run(["createrepo_c", "--no-database", "/srv/modules"]);
  await host.writeFile("/tmp/modules.yaml", `---\ndocument: modulemd\nversion: 2\ndata: {${data}}\n...\n`);
  await host.run(["modifyrepo_c", "--mdtype=modules", "/tmp/modules.yaml", "/srv/modules/repodata"]);
  await host.writeFile("/etc/yum.repos.d/modules.repo", repositoryFile("modules", "/srv/modules", true));
}

test("PostgreSQL is installed from its stream, survives a crash behind firewalld, and is given back", async ({
  signedIn,
  stand,
  clusterId,
}) => {
  const alpha = stand.lab.host("alpha");
  await hideInStream(alpha);
  await installCrashAndRemove(signedIn, stand, clusterId, "postgresql");
  expect(await alpha.run(["cat", "/etc/dnf/modules.d/postgresql.module"])).toMatch(/stream=15/);
});

test("MariaDB is installed, survives a crash behind firewalld, and is given back", ({
  signedIn,
  stand,
  clusterId,
}) => installCrashAndRemove(signedIn, stand, clusterId, "mariadb"));
