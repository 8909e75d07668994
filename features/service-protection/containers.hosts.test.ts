import { readFile } from "node:fs/promises";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { mountResource } from "@/compiler/editing/cluster-disks";
import { bringBack, startSshServer, waitBack } from "@/features/service-protection/testing/folder-hosts";
import { Writer } from "@/features/service-protection/testing/writer";
import { installOffered } from "@/lab/install-offered";
import { ledgerAt } from "@/lab/plain-server/ledger";
import { installEngine, notesLedger, PODMAN_RUN, setUpNotes } from "@/lab/plain-server/notes";
import { setUpShop, shopLedger } from "@/lab/plain-server/shop";
import { makeCluster, openStand, type Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";
import { groupAddress } from "@/lab/stand/web-cluster";
import { isUpToDate } from "@/protocol/application";

const LONG = { seconds: 800 };
const IDLE = `${PODMAN_RUN} --detach --network none --stop-signal KILL`;
const HEALTHY_AFTER_MS = 5000;
const NOTES_DATA = "/var/lib/containers/storage/volumes/notes-data/_data";
const MEMO_NOTE = "/var/lib/containers/storage/volumes/memo/_data/DATA-MOVED.txt";
const UNIT_AGENT = "/usr/lib/ocf/resource.d/understudy/unit";
const services = {
  Notes: ["podman:notes"],
  Board: ["docker:board", "docker:board-store", "podman:side", "memo.service"],
};
type Group = keyof typeof services;

let stand: Stand;
let clusterId: string;
let writers: Record<Group, Writer[]>;

const shellOf = (name: string) => async (script: string) =>
  (await stand.lab.host(name).run(["sh", "-ec", script], { timeoutMs: 200_000 })).trim();
const [alpha, bravo] = [shellOf("alpha"), shellOf("bravo")];
const running = (on: typeof alpha) =>
  on("for engine in podman docker; do $engine ps --format '{{.Names}}'; done | sort | xargs");
const ownAddress = (node: string) => stand.lab.host(node).addresses.public;
const addressOf = (group: Group) => groupAddress(stand.lab, Object.keys(services).indexOf(group));
const lostAt = async (group: Group, address = addressOf(group)) =>
  (await Promise.all(writers[group].map((writer) => writer.lostAt(address)))).flat();

async function protect(group: Group, node = "alpha", ids = services[group]) {
  const inspections = ids.map((id) =>
    id
      .replace("memo.service", "podman:memo")
      .replace(":", " container inspect --format '{{range .Mounts}}{{if .RW}}{{.Source}} {{end}}{{end}}' "),
  );
  const folders: string[] = (await shellOf(node)(inspections.join("\n"))).match(/\S+/g) ?? [];
  const choice = { node, services: ids, folders, name: group, address: addressOf(group) };
  await stand.client.operate(
    { type: "service.protect", clusterId, disk: null, store: "folder", lastCopySeconds: 60, ...choice },
    LONG,
  );
}

const stopProtecting = (group: string, node: string) =>
  stand.client.operate(
    { type: "service.stop-protecting", clusterId, lastCopySeconds: 60, group, node },
    LONG,
  );

async function differences(name: Group): Promise<string[]> {
  const { standbys } = await stand.client.call("getStandbyCheck", { params: { id: clusterId, name } });
  expect(standbys).toMatchObject([{ unknown: null }]);
  return standbys.flatMap(({ findings }) =>
    findings.flatMap(({ level, phrase }) => (level === "note" ? [] : phrase.fallback)),
  );
}

beforeAll(async () => {
  stand = await openStand({
    name: `containers-${process.pid}`,
    servers: 2,
    sharedDisks: 1,
    sharedDiskMiB: 800,
  });
  await setUpNotes(stand.lab.host("alpha"));
  await Promise.all(stand.lab.hosts.map(startSshServer));
  clusterId = (await makeCluster(stand, { name: "pair", hosts: ["alpha", "bravo"] })).id;
  writers = { Notes: [new Writer(notesLedger, ownAddress("alpha"))], Board: [] };
}, 900_000);

afterAll(async () => {
  for (const writer of Object.values(writers ?? {}).flat()) writer.stop();
  await stand?.close();
}, 120_000);

/** The reason of a resource's last failure. */
const failureOf = (resource: string) =>
  until(`${resource} fails`, 120, async () => {
    const status = await alpha("crm_mon --one-shot --output-as=xml");
    return new RegExp(`<failure op_key="${resource}_[^>]*exitreason="([^"]*)"`).exec(status)?.[1];
  });

describe("the check of a protected shop", { timeout: 600_000 }, () => {
  const SITE = "server { listen 443 ssl; server_name blog.example; include snippets/snakeoil.conf; }";
  const WORKER = `#!/bin/sh
### BEGIN INIT INFO
# Provides: worker
# Default-Start: 2 3 4 5
### END INIT INFO
case $1 in
start) start-stop-daemon --start --background --make-pidfile --pidfile /run/worker.pid --exec /bin/sleep 9000 ;;
stop) kill $(cat /run/worker.pid) ;;
esac`;
  const cluster = async () => (await stand.client.state()).clusters[clusterId];
  const address = () => groupAddress(stand.lab, 2);
  let writer: Writer;
  afterAll(() => writer?.stop());

  it("knows the port for HTTPS", async () => {
    const host = stand.lab.host("alpha");
    await setUpShop(host);
    await installOffered(host, ["ssl-cert"]);
    await host.writeFile("/etc/nginx/conf.d/blog.conf", SITE);
    await host.writeFile("/etc/init.d/worker", WORKER, 0o755);
    await alpha("systemctl daemon-reload; systemctl restart nginx worker; mkfs.ext4 -q /dev/shared0");
    await Promise.all(stand.lab.hosts.map((each) => installOffered(each, ["psmisc"])));
    // The resource agent insists on modprobe, although these hosts cannot load modules.
    for (const on of [alpha, bravo]) await on("command -v modprobe || ln -s /bin/true /usr/sbin/modprobe");
    const disk = mountResource("Shop", {
      device: "/dev/shared0",
      mountPoint: "/srv/shop",
      fileSystem: "ext4",
    });
    await stand.client.operate({
      type: "group.create",
      clusterId,
      group: { name: "Shop", resources: [disk] },
    });
    const php = await alpha("basename /lib/systemd/system/php*-fpm.service");
    writer = new Writer(shopLedger, ownAddress("alpha"));
    await stand.client.operate(
      {
        type: "service.protect",
        clusterId,
        node: "alpha",
        services: ["mariadb.service", php, "nginx.service", "worker.service"],
        folders: ["/var/lib/mysql", "/var/www/shop/uploads"],
        disk: disk.name,
        address: address(),
        lastCopySeconds: 60,
      },
      LONG,
    );
    expect(await writer.lostAt(address())).toEqual([]);
    expect((await cluster())?.applications.Shop?.endpoints).toMatchObject([{ port: 80, morePorts: [443] }]);
  });

  it("reports an error status and a wrong certificate, and restarts nothing", async () => {
    await alpha("cd /var/www/shop; mv config.php config.away");
    const row = await until("a row has both", 90, async () =>
      (await cluster())?.attention.find(({ kind, causes }) => kind === "check-warns" && causes.length > 0),
    );
    const sentences = [row.phrase, ...row.causes].map(({ fallback }) => fallback).join();
    expect(sentences).toMatch(/http:\S+:80 with an error: 500/);
    expect(sentences).toMatch(/certificate at https:..blog.example:443/);
    await alpha("cd /var/www/shop; mv config.away config.php");
    expect(await alpha("crm_mon --one-shot --output-as=xml")).not.toContain("<failure ");
    expect(await alpha(`mariadb --silent --execute 'show global status like "Aborted_connects"'`)).toMatch(
      /\s0$/,
    );
  });

  it("restarts a frozen database, with every write", async () => {
    const readProcess = () => alpha("systemctl show --value --property=MainPID mariadb");
    const frozen = await readProcess();
    writer.longestPauseMs = 0;
    await alpha(`kill -STOP ${frozen}`);
    expect(await failureOf("Shop-mariadb")).toBe(
      "mariadb.service does not answer at /run/mysqld/mysqld.sock",
    );
    expect(await writer.lostAt(address())).toEqual([]);
    expect([frozen, "0"]).not.toContain(await readProcess());
    console.info(`the client paused for ${Math.round(writer.longestPauseMs)} ms`);
  });

  it("restarts a dead daemon behind an init script", async () => {
    await until("the shop is online", 60, async () => (await cluster())?.groups.Shop?.state === "online");
    await alpha("kill -KILL $(cat /run/worker.pid)");
    expect(await failureOf("Shop-worker")).toBe("the daemon of worker.service has ended");
    await until("it runs again", 60, () => alpha("kill -0 $(cat /run/worker.pid)"));
  });

  it("ends with the protection", async () => {
    await stopProtecting("Shop", "alpha");
    await stand.client.operate(
      { type: "group.delete", clusterId, group: "Shop", resources: ["Shop-Files"] },
      LONG,
    );
    expect(await alpha("ls /run/resource-agents")).not.toMatch(/Shop-Check(\.findings)?$/m);
  });
});

describe("Protect This Service, on containers", { timeout: 1_500_000 }, () => {
  it("refuses a container that deletes itself", async () => {
    await alpha(`${IDLE} --name brief --rm localhost/notes:1`);
    await expect(protect("Notes", "alpha", ["podman:brief"])).rejects.toThrow("stopping it would delete it");
    await alpha("podman kill brief");
  });

  it("undoes everything if the last copy fails", async () => {
    const failing =
      '#!/bin/sh\nls /run/understudy-services/*/held >/dev/null 2>&1 && exit 11\nexec /usr/bin/rsync "$@"\n';
    await stand.lab.host("alpha").writeFile("/usr/sbin/rsync", failing, 0o755);
    await expect(protect("Notes").finally(() => alpha("rm /usr/sbin/rsync"))).rejects.toMatchObject({
      problem: { params: { program: "rsync" } },
    });
    expect(await lostAt("Notes", ownAddress("alpha"))).toEqual([]);
    for (const on of [alpha, bravo])
      expect(await on("find /etc/systemd/system -path '*podman*' -name '*understudy*'")).toBe("");
    expect(await bravo("podman ps --all --quiet; podman volume ls --quiet; podman images --quiet")).toBe("");
  });

  it("protects a container that was started by hand", async () => {
    const writer = writers.Notes[0] as Writer;
    writer.longestPauseMs = 0;
    await protect("Notes");
    expect(await lostAt("Notes")).toEqual([]);
    console.info(`the client paused for ${Math.round(writer.longestPauseMs)} ms`);
    expect(await differences("Notes")).toEqual([]);
  });

  it("notices files that it writes outside its volumes", async () => {
    const inside = (command: string) =>
      alpha(`chroot /proc/$(podman inspect --format '{{.State.Pid}}' notes)/root /bin/busybox ${command}`);
    await inside("sh -c '/bin/busybox mkdir /uploads; echo photo >/uploads/one'");
    expect(await differences("Notes")).toEqual([expect.stringContaining("has written to /uploads")]);
    await inside("rm -r /uploads");
    expect(await differences("Notes")).toEqual([]);
  });

  it("restarts a frozen container", async () => {
    await until("the check has had an answer from inside", 60, async () =>
      /"protocols": {[^}]*notes\.service /.test(await alpha("cat /run/resource-agents/*Notes-Check.memory")),
    );
    await alpha("kill -STOP $(podman inspect --format '{{.State.Pid}}' notes)");
    expect(await failureOf("Notes-notes")).toContain("understudy-podman-notes.service does not answer");
    expect(await lostAt("Notes")).toEqual([]);
    await alpha("crm_resource --cleanup --resource Notes-notes");
  });

  it("moves cleanly when the cluster service stops or Corosync restarts on its owner", async () => {
    const request = { clusterId, node: "alpha" };
    const bootsOf = () =>
      Promise.all([alpha, bravo].map((on) => on("systemctl show --property=UserspaceTimestampMonotonic")));
    const waitCopied = () =>
      stand.client.waitForState("both nodes have the data", 120, ({ clusters }) => {
        const copies = clusters[clusterId]?.applications.Notes?.dataSets[0]?.copies ?? [];
        return copies.filter(isUpToDate).length === 2;
      });
    const boots = await bootsOf();
    await waitCopied();
    await stand.client.operate({ type: "node.stop-service", ...request }, { seconds: 90 });
    expect(await lostAt("Notes")).toEqual([]);
    expect(await running(bravo)).toBe("notes");
    await stand.client.operate({ type: "node.start-service", ...request }, LONG);
    await waitBack(stand, clusterId, "alpha");
    await waitCopied();
    await bravo("timeout 90 systemctl restart corosync");
    await until("alpha runs it", 90, async () => /\bnotes\b/.test(await running(alpha)));
    await waitBack(stand, clusterId, "bravo");
    expect(await lostAt("Notes")).toEqual([]);
    expect(await alpha("stonith_admin --history '*'")).not.toMatch(/alpha|bravo/);
    expect(await bootsOf()).toEqual(boots);
  });

  it("keeps automatic updates from restarting the cluster or the service", async () => {
    // As needrestart reads its settings, and matches a unit.
    const spared = `use strict; my %nrconf; eval qx(cat /etc/needrestart/conf.d/understudy.conf); die $@ if $@;
      print join " ", grep { my $unit = $_; grep { $unit =~ /$_/ && !$nrconf{override_rc}{$_} } keys %{$nrconf{override_rc}} } @ARGV`;
    const units = "corosync.service pacemaker.service understudy-podman-notes.service";
    expect(await alpha(`perl -e '${spared}' ${units} ssh.service`)).toBe(units);
    expect(await alpha("apt-config dump Unattended-Upgrade::Package-Blacklist")).toContain('"corosync"');
  });

  it("kills a unit whose stop commands hang, before the timeout would fence the node", async () => {
    const unit = "[Service]\nExecStart=/bin/sleep 600\nExecStop=-/bin/sleep 600\nExecStop=/bin/sleep 600\n";
    await stand.lab.host("bravo").writeFile("/run/systemd/system/hanging.service", unit, 0o644);
    const agent = `env OCF_RESKEY_unit=hanging.service OCF_RESKEY_CRM_meta_timeout=20000 ${UNIT_AGENT}`;
    await bravo(`${agent} start; timeout 20 ${agent} stop`);
    expect(await bravo("systemctl show --value --property=ActiveState hanging")).toBe("failed");
  });

  it("protects a Compose project and a unit's container, without secrets in arguments or logs", async () => {
    await installEngine(stand.lab.host("alpha"), "docker", ["docker-compose"]);
    const script = await readFile("features/service-protection/testing/containers.sh", "utf8");
    await alpha(`PODMAN_RUN="${PODMAN_RUN}"\n${script}`);
    writers.Board = [8083, 8084].map(
      (port) => new Writer(ledgerAt(port, "/cgi-bin/notes"), ownAddress("alpha")),
    );
    await Promise.all([alpha("useradd --uid 4001 ann"), bravo("useradd --uid 4002 ann")]);
    await protect("Board");
    expect(await bravo("stat --format=%u:%g /srv/board/secret")).toBe("4001:4001");
    const startOf = async (name: string) =>
      Date.parse(await alpha(`docker inspect --format '{{.State.StartedAt}}' ${name}`));
    expect((await startOf("board")) - (await startOf("board-store"))).toBeGreaterThan(HEALTHY_AFTER_MS);
    expect(await lostAt("Board")).toEqual([]);
    expect(await differences("Board")).toEqual([]);
    expect(await running(bravo)).toBe("");
    expect(
      await bravo(
        "podman inspect --format '{{.Config.CreateCommand}}' side; cibadmin -Q; journalctl -u 'understudy*'",
      ),
    ).not.toContain("planted-secret");
  });

  it.each([
    ["podman", "side", 200],
    ["docker", "board-store", 300],
  ])("waits longer for a stop than %s does", async (engine, name, seconds) => {
    for (const on of [alpha, bravo])
      expect(await on(`systemctl cat understudy-${engine}-${name}`)).toContain(
        `TimeoutStopSec=${seconds + 10}`,
      );
    expect(await alpha(`cibadmin --query --xpath "//op[@id='Board-${name}.stop']"`)).toContain(
      `timeout="${seconds + 40}s"`,
    );
  });

  it("notices a changed container, and replaces the standby's", async () => {
    await alpha("docker network connect board_front board-store");
    expect(await differences("Board")).toEqual([expect.stringContaining("lacks the container board-store")]);
    await stand.client.operate({ type: "standby.copy", clusterId, group: "Board", node: "bravo" }, LONG);
    expect(await differences("Board")).toEqual([]);
  });

  it("survives a crash, after which the engines start only other containers", async () => {
    await stand.lab.host("alpha").crash();
    await lostAt("Board");
    await bringBack(stand, clusterId, "alpha");
    for (const group of ["Notes", "Board"] as const)
      await until(`${group} has fetched its last files`, 240, async () => (await lostAt(group)).length === 0);
    expect(await bravo("docker exec board /bin/busybox env")).toContain("KEY=planted-secret-1");
    expect(await bravo(`podman exec side /bin/busybox sh -c 'echo "$KEY $PEM" /anonymous/*'`)).toBe(
      "planted-secret-2 planted-secret-3\nend /anonymous/kept",
    );
    await alpha("systemctl start podman-restart docker");
    expect(await running(alpha)).toBe("notes2");
    expect(await differences("Board")).toEqual([]);
  });

  it("moves without fencing when its owner is restarted", async () => {
    const readStart = () => bravo("systemctl show --value --property=InvocationID pacemaker");
    const before = await readStart();
    await bravo("systemctl reboot --no-block");
    await until("alpha runs them", 100, async () => /board .*notes /.test(await running(alpha)));
    await until(
      "bravo has restarted",
      120,
      async () => ![before, ""].includes(await readStart().catch(() => "")),
    );
    await waitBack(stand, clusterId, "bravo");
    expect(await alpha("stonith_admin --history bravo")).not.toContain("bravo");
    expect(await lostAt("Notes")).toEqual([]);
    await stand.client.operate({ type: "group.move", clusterId, group: "Board", node: "bravo" }, LONG);
  });

  it("does not give data back while another container writes to a part of it", async () => {
    await alpha(
      `mkdir ${NOTES_DATA}/.part; ${IDLE} --name writer -v ${NOTES_DATA}/.part:/in localhost/notes:1`,
    );
    await expect(stopProtecting("Notes", "alpha")).rejects.toMatchObject({
      problem: { code: "protection.folder-in-use" },
    });
    await alpha("podman rm --force writer");
    expect(await lostAt("Notes")).toEqual([]);
  });

  it("gives the original container back beside a reader, and it starts at boot again", async () => {
    await alpha(`${IDLE} --name reader -v notes-data:/in:ro localhost/notes:1`);
    const id = await alpha("podman inspect --format '{{.Id}}' notes");
    await stopProtecting("Notes", "alpha");
    expect(await lostAt("Notes", ownAddress("alpha"))).toEqual([]);
    expect(await alpha("podman ps --quiet --no-trunc")).toContain(id);
    expect(await running(alpha)).toContain("reader");
    await alpha("podman stop notes reader; systemctl restart podman-restart");
    expect(await running(alpha)).toBe("notes notes2");
  });

  it("gives containers to the former standby with their restart policies, and guards the origin", async () => {
    await stopProtecting("Board", "bravo");
    expect(await lostAt("Board", ownAddress("bravo"))).toEqual([]);
    expect(
      await bravo("docker inspect --format '{{.HostConfig.RestartPolicy.Name}}' board board-store"),
    ).toBe("unless-stopped\nalways");
    await bravo("systemctl is-enabled podman-restart; podman stop side; systemctl restart podman-restart");
    expect(await running(bravo)).toBe("board board-store memo side");
    await expect(alpha("systemctl start memo")).rejects.toThrow("Assertion failed");
    await alpha("systemctl restart podman-restart docker");
    expect(await running(alpha)).toBe("notes notes2");
  });

  it("keeps the origin of a destroyed cluster from starting without data, until a person decides (L4)", async () => {
    await protect("Board", "bravo", ["memo.service"]);
    await bravo(`${IDLE} --name stray --restart always -v memo:/data localhost/notes:1`);
    await stand.client.operate({ type: "group.take-offline", clusterId, group: "Board" }, LONG);
    await until(
      "the stop has ended a container outside the units",
      60,
      async () => !(await running(bravo)).includes("stray"),
    );
    await stand.client.operate(
      { type: "cluster.destroy", clusterId, confirmName: "pair", reason: "test" },
      LONG,
    );
    await expect(bravo("systemctl start memo")).rejects.toThrow("Assertion failed");
    expect(await bravo(`cat ${MEMO_NOTE}`)).toContain("understudy-kept");
    await bravo(`rm ${MEMO_NOTE}; systemctl start memo`);
    await until("memo runs", 60, async () => (await running(bravo)).includes("memo"));
  });
});
