import { databaseJourney } from "@/e2e/distributions/database-journey";
import { SLOW } from "@/e2e/distributions/journey";
import { seen } from "@/e2e/seen";
import { expect, test } from "@/e2e/stand";
import { asAdministrator } from "@/features/database-replication/testing/database-client";
import { installOffered } from "@/lab/install-offered";
import type { LabHost } from "@/lab/lab";
import { addNode } from "@/lab/stand/cluster-commands";
import { makeCluster } from "@/lab/stand/stand";

test.use({ standName: "pgdg-databases", labOptions: { suite: "el", servers: 3 } });

const DATA = "/var/lib/pgsql/15/data";
const sh = (host: LabHost, script: string) => host.run(["sh", "-ec", script], { timeoutMs: 120_000 });
const sql = async (host: LabHost, text: string) => (await asAdministrator(host, "postgresql", text)).trim();

/** Turns the stand-in's package into that of postgresql.org. */
const AS_PGDG = `install -d /usr/pgsql-15/bin; install -d -o postgres -m 700 /var/lib/pgsql/15
  cd /usr/bin; cp psql /usr/pgsql-15/bin; mv initdb postgres postmaster pg_* /usr/pgsql-15/bin
  ln -s /usr/lib64/pgsql /usr/pgsql-15/lib; ln -s /usr/share/pgsql /usr/pgsql-15/share
  cd /usr/lib/systemd/system; mv postgresql.service postgresql-15.service
  sed -i 's,/usr/bin,/usr/pgsql-15/bin,; s,/var/lib/pgsql/data,${DATA}/,' postgresql-15.service; systemctl daemon-reload`;

/** Settings and a key of this node alone, in the data folder. root owns them. */
const ownDatabase = (
  name: string,
) => `cd /; runuser -u postgres -- /usr/pgsql-15/bin/initdb --auth=ident --locale=C.UTF-8 ${DATA}
  cd ${DATA}; mkdir local; echo "cluster_name = '${name}'" >local/${name}
  printf '%s\\n' "include 'local/${name}'" 'logging_collector = on' 'ssl = on' 'max_connections = 120' >>postgresql.conf
  openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=${name} -keyout server.key -out server.crt
  chgrp postgres server.key; chmod 640 server.key; systemctl start postgresql-15`;

async function expectOwnSettings(host: LabHost): Promise<void> {
  expect(await sql(host, "show cluster_name")).toBe(host.name);
  expect(await sh(host, `openssl x509 -noout -subject -in ${DATA}/server.crt`)).toContain(host.name);
  expect(await sh(host, "ls /var/lib/pgsql/15")).not.toContain(".own-");
}

test("with settings in the data folder, each node keeps its own through copy, rewind and erasure (L4)", async ({
  signedIn: page,
  stand,
}) => {
  test.setTimeout(840_000);
  const { lab, client } = stand;
  const [alpha, bravo, charlie] = [lab.host("alpha"), lab.host("bravo"), lab.host("charlie")];
  for (const host of lab.hosts) {
    await host.resizeDisk(3 * 2 ** 30);
    await sh(
      host,
      "firewall-cmd --permanent --add-service=high-availability; firewall-cmd --add-service=high-availability",
    );
  }
  const { id: clusterId } = await makeCluster(stand, { name: "databases", hosts: ["alpha", "bravo"] });
  const { application, dialog, protectedOn, ...steps } = databaseJourney(
    page,
    stand,
    clusterId,
    "postgresql",
  );
  const database = { clusterId, resource: "Shop-Database" };
  const patiently = { seconds: 240 };
  await Promise.all([alpha, bravo, charlie].map((host) => installOffered(host, ["postgresql-server"])));
  await sh(alpha, `${AS_PGDG}\n${ownDatabase("alpha")}`);
  await application.seed(alpha);

  await test.step("another layout is refused before anything is made", async () => {
    await steps.fillForm();
    await expect(dialog).toContainText(
      /for bravo are those of RHEL, and for alpha those of postgresql.org/,
      SLOW,
    );
    await expect(dialog).toContainText(`15/postgresql-15, port 5432, ${DATA}`, SLOW);
    await seen(page, "layouts-differ");
    const { name, engine, address } = application;
    await expect(
      client.operate({
        type: "database.create",
        clusterId,
        name,
        engine,
        address,
        source: "alpha",
        network: "private",
        install: true,
      }),
    ).rejects.toThrow(/those of RHEL/);
    expect(await sh(bravo, "ls /var/lib/pgsql/data")).toBe("");
  });

  await test.step("the first copy of a running database", async () => {
    await sh(bravo, `${AS_PGDG}\n${ownDatabase("bravo")}`);
    await steps.openPortsAndCommit();
    await expectOwnSettings(bravo);
  });

  await test.step("a rewind keeps the log too", async () => {
    await application.write(20);
    await sh(alpha, `runuser -u postgres -- touch ${DATA}/log/before-the-crash`);
    const sender = await sql(alpha, "select pid from pg_stat_replication");
    await sh(alpha, `kill -STOP ${sender}`);
    await sql(alpha, "set synchronous_commit = local; create table unsent ()");
    await alpha.crash();
    expect((await application.takeLoss()).rows).toBe(0);
    await alpha.start();
    expect((await protectedOn("bravo")).copies[0]?.report).toMatchObject({
      rejoin: { how: "rewound" },
      copyReason: null,
    });
    await expectOwnSettings(alpha);
    expect(await sh(alpha, `ls ${DATA}/log`)).toContain("before-the-crash");
  });

  await test.step("a copy that a crash interrupts", async () => {
    const before = Date.now();
    const program = "/usr/pgsql-15/bin/pg_basebackup";
    await sh(alpha, `mv ${program} ${program}.real`);
    await alpha.writeFile(program, '#!/bin/sh\nmv $0.real $0; $0 "$@"; touch /tmp/copied; sleep infinity\n');
    await sh(alpha, `chmod +x ${program}; chown postgres /usr/pgsql-15/bin`);
    await client.operate({ type: "database.copy", ...database, node: "alpha" });
    await expect.poll(() => sh(alpha, "ls /tmp"), SLOW).toContain("copied");
    // As in a backup from before the set-up.
    await sh(alpha, `sed -i /understudy/d ${DATA}.own-settings/*.conf`);
    await alpha.crash();
    await application.write(20);
    await alpha.start();
    await protectedOn("bravo", before);
    await expectOwnSettings(alpha);
  });

  await test.step("a new standby without a database gets the primary's limits", async () => {
    await sh(charlie, AS_PGDG);
    await addNode(client, clusterId, charlie, patiently);
    await client.operate({ type: "firewall.open", clusterId }, patiently);
    await client.operate({ type: "database.add-standby", ...database, node: "charlie" }, patiently);
    expect(await sql(charlie, "select status from pg_stat_wal_receiver")).toBe("streaming");
    expect(await sh(charlie, `cat ${DATA}/postgresql.conf`)).toContain("max_connections = '120'");
  });

  await test.step("a standby that has lost its folder takes the primary's settings", async () => {
    await sh(
      charlie,
      `pid=$(head -1 ${DATA}/postmaster.pid); mv ${DATA} /var/lib/pgsql/lost; kill -QUIT $pid`,
    );
    await expect.poll(() => sql(charlie, "show cluster_name").catch(String), SLOW).toBe("bravo");
  });

  await test.step("erasing leaves an empty database", async () => {
    const groups = (await client.state()).clusters[clusterId]?.applications.Shop?.groups ?? [];
    await client.operate(
      {
        type: "application.delete",
        clusterId,
        application: "Shop",
        groups,
        data: "erase",
        confirmName: "Shop",
        reason: "Done",
      },
      patiently,
    );
    for (const node of [alpha, bravo]) {
      await sh(node, `systemctl start postgresql-15; ! grep understudy ${DATA}/*.conf`);
      await expectOwnSettings(node);
      expect(await sql(node, "select datname from pg_database")).not.toContain("shop");
    }
  });
});
