import { describe, expect, it } from "vitest";
import { type DiskScene, setDiskScene } from "@/e2e/disk-scene";
import { readPackageLists } from "@/lab/install-offered";
import type { LabHost } from "@/lab/lab";
import { addNode } from "@/lab/stand/cluster-commands";
import { joinServer } from "@/lab/stand/join-servers";
import { makeWebCluster } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";
import { groupAddress } from "@/lab/stand/web-cluster";

const FOLDER = "/srv/web";
const slow = { timeout: 120_000, interval: 1000 };
const CONFLICTS = "find /var/lib/understudy/conflicts -type f -exec cat {} + | sort";
const KEYS = "cat /root/.ssh/authorized_keys";
const PLACEMENT = `cibadmin --query --xpath "//rsc_location[@rsc-pattern]"`;

let scene: DiskScene;
let active: LabHost;
let standby: LabHost;
const forFolders = ["openssh-server", "unison"];
setDiskScene(
  "folder-nodes",
  { kernel: "machine", servers: 3, packages: { alpha: forFolders, bravo: forFolders, charlie: forFolders } },
  (ready) => {
    scene = ready;
  },
  async (stand) => {
    return (await makeWebCluster(stand, { name: "web", hosts: ["alpha", "bravo"] })).id;
  },
);

const sh = async (host: LabHost, script: string) =>
  (
    await host.run(["sh", "-ec", `mkdir -p ${FOLDER}; cd ${FOLDER}; ${script}`], { timeoutMs: 120_000 })
  ).trim();
const eventually = (host: LabHost, script: string) => expect.poll(() => sh(host, script).catch(String), slow);
const cluster = async () => (await scene.stand.client.state()).clusters[scene.clusterId];
const standings = async () =>
  Object.fromEntries(
    (await cluster())?.applications.Web?.dataSets[0]?.copies.map(({ place, standing }) => [
      place,
      standing,
    ]) ?? [],
  );
const operate = (request: object) =>
  scene.stand.client.operate({ clusterId: scene.clusterId, ...request } as never, { seconds: 300 });
const change = async (request: object) =>
  operate({ ...request, expectedRevision: (await cluster())?.revision });
const named = (node: string) => ({ node, confirmName: node, reason: "Test" });
const LOCATE = "crm_resource --resource Web-Sync --locate";

async function findActive(): Promise<void> {
  const { lab } = scene.stand;
  const name = await until("the folder has an active node", 180, async () => {
    return /running on: (\S+)/.exec(await sh(lab.host("alpha"), LOCATE))?.[1];
  });
  [active, standby] = [lab.host(name), lab.host(name === "alpha" ? "bravo" : "alpha")];
}
const needsChoice = () =>
  expect.poll(async () => (await cluster())?.applications.Web?.dataSets[0]?.needsChoice, slow).toBe(true);
const isProtected = () =>
  expect.poll(standings, slow).toMatchObject({ [active.name]: "newest", [standby.name]: "current" });

describe("a synchronised folder", { timeout: 480_000 }, () => {
  it("has a current standby after its first round, and its placement is no change by another tool", async () => {
    for (const name of ["alpha", "bravo"])
      await sh(scene.stand.lab.host(name), "echo old >page; echo deleted >gone");
    await operate({ type: "folder.synchronise", group: "Web", settings: { directory: FOLDER } });
    await findActive();
    await isProtected();
    expect(await sh(active, PLACEMENT)).toContain(`value="${standby.name}"`);
    expect((await cluster())?.drift).toBeNull();
  });

  it("catches up over the other network before its group leaves a node that loses the clients' cable", async () => {
    const watch = (networks: string[]) =>
      change({
        type: "configuration.change",
        edits: [{ type: "set-network-watch", group: "Web", networks }],
      });
    const [old, next] = [active, standby];
    await watch(["public"]);
    // The rounds turn to the clients' network, and stay there.
    await old.unplug("private");
    await sh(old, "echo 1 >cut");
    await eventually(next, "cat cut").toBe("1");
    await old.plug("private");
    await eventually(next, "corosync-cfgtool -s").not.toContain("disconnected");
    await isProtected();

    await old.unplug("public");
    await sh(old, "echo 2 >cut");
    await eventually(next, "crm_resource --resource Web-Address --locate").toContain(next.name);
    expect(await sh(next, "cat cut")).toBe("2");
    await old.plug("public");
    await findActive();
    await sh(active, "rm cut");
    await eventually(standby, "ls").toBe("gone\npage");
    await isProtected();
    await watch([]);
  });

  it("returns from a power cut of all nodes by itself", async () => {
    await Promise.all([active.crash(), standby.crash()]);
    await Promise.all([active.start(), standby.start()]);
    await Promise.all(
      [active, standby].map((host) => eventually(host, "systemctl start pacemaker").toBe("")),
    );
    await findActive();
    await sh(active, "echo 1 >after-cut");
    await eventually(standby, "cat after-cut").toBe("1");
    await sh(active, "rm after-cut");
    await eventually(standby, "ls").toBe("gone\npage");
    await isProtected();
  });

  it("never starts on a node that boots with another file system, also with the agents off (L8)", async () => {
    const hosts = [active, standby];
    for (const host of hosts) await sh(host, "systemctl stop understudy-agent");
    await Promise.all(hosts.map((host) => sh(host, "systemctl stop pacemaker")));
    for (const host of hosts) await sh(host, `mount -t tmpfs tmpfs ${FOLDER}`);
    await Promise.all(hosts.map((host) => sh(host, "systemctl start pacemaker")));
    await eventually(active, "cibadmin --query --scope status | grep -c -- -unmounted").toBe("2");
    await sh(active, "crm_resource --wait");
    expect(await sh(active, "crm_resource --resource Web --locate 2>&1")).not.toContain("running on");
    expect(await sh(active, "cibadmin --query --scope status")).not.toMatch(
      /operation_key="Web-\w+_(start|stop)_0"/,
    );
    for (const host of hosts) await sh(host, "systemctl start understudy-agent");
    await expect.poll(standings, slow).toEqual({ alpha: "absent", bravo: "absent" });
    for (const host of hosts) await host.run(["umount", "--lazy", FOLDER]);
    await findActive();
    await isProtected();
    await eventually(active, "cibadmin --query --scope status").not.toMatch(/-unmounted" value/);
  });

  it("keeps a node whose last files were not fetched, also while the group is offline (L1)", async () => {
    await sh(active, "systemctl stop ssh");
    await operate({ type: "group.move", group: "Web", node: standby.name });
    [active, standby] = [standby, active];
    await eventually(active, PLACEMENT).toContain(`unfetched=${standby.name}`);
    await scene.screen.press("Stop Synchronising…");
    await scene.screen.shows(`${standby.name} may have changes that no other node`, "folder-unfetched");
    await operate({ type: "group.take-offline", group: "Web" });
    await expect.poll(standings, slow).toMatchObject({ [active.name]: "newest" });
    await expect(operate({ type: "node.evict", ...named(standby.name) })).rejects.toThrow(/not been fetched/);
    await sh(standby, "systemctl start ssh");
    await operate({ type: "group.bring-online", group: "Web" });
    await findActive();
    await eventually(active, PLACEMENT).not.toContain("unfetched");
    await isProtected();
  });

  it("keeps its group from the standby after the group ran without the synchronisation (L3)", async () => {
    const afterFailure = () => sh(active, `crm_simulate --live-check --run --node-down=${active.name}`);
    const takeover = /(Move|Start) +Web-/;
    expect(await afterFailure()).toMatch(takeover);
    await operate({ type: "resource.take-offline", resource: "Web-Sync" });
    await eventually(active, `echo 1 >unsynchronised; ${PLACEMENT}`).toContain(`behind=${standby.name}`);
    expect(await afterFailure()).not.toMatch(takeover);
    await operate({ type: "group.take-offline", group: "Web" });
    await operate({ type: "resource.bring-online", resource: "Web-Sync" });
    await expect.poll(standings, slow).toMatchObject({ [active.name]: "newest", [standby.name]: "behind" });
    await expect(operate({ type: "folder.remove", resource: "Web-Sync" })).rejects.toThrow(/current files/);
    await operate({ type: "group.bring-online", group: "Web" });
    await eventually(active, LOCATE).toContain(`running on: ${active.name}`);
    for (const host of [active, standby]) await eventually(host, "cat unsynchronised").toBe("1");
    await sh(active, "rm unsynchronised");
    await eventually(standby, "ls").toBe("gone\npage");
    await isProtected();
  });

  it("starts on a chosen copy while its synchronisation is offline", async () => {
    await operate({ type: "resource.take-offline", resource: "Web-Sync" });
    await eventually(active, `touch .; ${PLACEMENT}`).toContain(`behind=${standby.name}`);
    await sh(active, "systemctl stop pacemaker corosync");
    await needsChoice();
    await operate({ type: "folder.choose-copy", resource: "Web-Sync", node: standby.name, reason: "Test" });
    expect(await sh(standby, "crm_resource --resource Web --locate")).toContain(
      `running on: ${standby.name}`,
    );
    await operate({ type: "node.start-service", node: active.name });
    await operate({ type: "resource.bring-online", resource: "Web-Sync" });
    await findActive();
    await isProtected();
  });

  it("does not go to a stale node, also with the agents off (L3)", async () => {
    await sh(standby, "systemctl stop ssh");
    await sh(active, "systemctl restart 'understudy-folder-*'; echo new >page; rm gone; echo upload >upload");
    await expect.poll(standings, slow).toMatchObject({ [standby.name]: "behind" });
    await expect(operate({ type: "group.move", group: "Web", node: standby.name })).rejects.toThrow(/data/);
    await expect(operate({ type: "node.evict", ...named(active.name) })).rejects.toThrow(/current/);
    for (const host of [active, standby]) await sh(host, "systemctl stop understudy-agent");
    await sh(active, "systemctl stop pacemaker");
    await sh(standby, "systemctl start ssh; crm_resource --wait");
    expect(await sh(standby, "crm_resource --resource Web --locate 2>&1")).not.toContain("running on");
    await sh(standby, "systemctl start understudy-agent");
  });

  it("is not taken from its waiting group unless a person gives up the current files (L1, L4)", async () => {
    const { page, dialog, press, shows } = scene.screen;
    await needsChoice();
    const refusal = `Web could start without its current files, which are on ${active.name}`;
    await expect(operate({ type: "resource.delete", resource: "Web-Sync" })).rejects.toThrow(refusal);
    await page.goto(`${scene.stand.console.url}/clusters/${scene.clusterId}/storage`);
    await press("Stop Synchronising…");
    const giveUp = dialog.getByLabel(`${active.name} is lost for good`);
    await giveUp.waitFor();
    await shows(refusal, "folder-not-removed");
    const stop = dialog.getByRole("button", { name: "Stop Synchronising", exact: true });
    expect(await stop.isEnabled()).toBe(false);
    await giveUp.check();
    await expect.poll(() => stop.isEnabled(), slow).toBe(true);
  });

  it("starts on the stale copy when a person chooses it, and the other copy is set aside (L4)", async () => {
    const { screen, stand, clusterId } = scene;
    await screen.page.goto(`${stand.console.url}/clusters/${clusterId}`);
    await screen.shows(`It waits for ${active.name}`, "folder-waits");
    await screen.press("Choose Copy…");
    const choice = screen.dialog.getByRole("radio", { name: standby.name });
    expect(await choice.isChecked()).toBe(false);
    await choice.check();
    await screen.dialog.getByLabel(/^I accept the loss.*writes after/).check();
    await screen.commit(`Use the Copy of ${standby.name}`);
    [active, standby] = [standby, active];
    await eventually(standby, CONFLICTS).toBe("new\nupload");
    for (const host of [active, standby]) expect(await sh(host, "ls; cat page")).toBe("gone\npage\nold");
    await sh(standby, "systemctl start pacemaker understudy-agent");
    await isProtected();
  });

  it("fills an added node, whose old files never reach the others (L5)", async () => {
    const charlie = scene.stand.lab.host("charlie");
    await sh(charlie, "echo stale >page; echo ancient >ancient");
    await addNode(scene.stand.client, scene.clusterId, charlie, { seconds: 300 });
    await expect.poll(standings, slow).toMatchObject({ charlie: "current" });
    for (const host of [active, charlie]) expect(await sh(host, "ls; cat page")).toBe("gone\npage\nold");
    expect(await sh(charlie, CONFLICTS)).toBe("ancient\nstale");
  });

  it("fills a replaced server, and a node that was away learns its key (L5)", async () => {
    const { client, lab } = scene.stand;
    const charlie = lab.host("charlie");
    const ownKey = () => sh(charlie, "cat /var/lib/understudy/folders/*/key.pub");
    const [oldKey, oldServer] = [await ownKey(), (await cluster())?.nodes.charlie?.serverId];
    await sh(charlie, "systemctl stop understudy-agent pacemaker corosync ssh");
    await charlie.run([
      "sh",
      "-c",
      `rm -rf ${FOLDER} /etc/corosync/corosync.conf /etc/corosync/authkey /var/lib/pacemaker/cib/* /root/.ssh /etc/ssh/ssh_host_* \
        /var/lib/understudy/folders /etc/understudy/identity.json /etc/machine-id; systemd-machine-id-setup; ssh-keygen -A; systemctl start ssh`,
    ]);
    await joinServer(client, charlie);
    const serverId = await client.waitForState(
      "the new server has joined",
      60,
      ({ servers, clusters }) =>
        Object.values(servers).find(
          ({ id, hostname, report }) =>
            hostname === "charlie" &&
            id !== oldServer &&
            report &&
            clusters[scene.clusterId]?.nodes.charlie?.state === "down",
        )?.id,
    );
    await sh(standby, "systemctl stop understudy-agent");
    await until(
      "the agent is off",
      60,
      async () => (await cluster())?.nodes[standby.name]?.agent === "silent",
    );
    await operate({ type: "node.replace-server", serverId, ...named("charlie") });
    await eventually(charlie, "cat page").toBe("old");
    await expect.poll(standings, slow).toMatchObject({ charlie: "current" });
    expect(await sh(standby, KEYS)).toContain(oldKey);
    await sh(standby, "systemctl start understudy-agent");
    for (const host of [active, standby]) {
      await eventually(host, KEYS).toContain(await ownKey());
      expect(await sh(host, KEYS)).not.toContain(oldKey);
    }
  });

  it("revokes an evicted node's key and farm membership, and Go Back restores neither (L5, L7)", async () => {
    const { lab } = scene.stand;
    const charlie = lab.host("charlie");
    for (const host of lab.hosts) {
      await readPackageLists(host);
      await sh(host, "systemd-run python3 -m http.server 8080");
    }
    for (const host of lab.hosts) await eventually(host, "ss -Hltn sport = :8080").not.toBe("");
    await operate({
      type: "farm.create",
      name: "Site",
      address: groupAddress(lab, 5),
      mechanism: "shares",
      settings: {
        servers: ["alpha", "bravo", "charlie"],
        rules: [{ protocol: "tcp", from: 8080, to: 8080 }],
        check: { kind: "tcp", port: 8080 },
      },
    });
    const revision = (await cluster())?.revision;
    const key = await sh(charlie, "cat /var/lib/understudy/folders/*/key.pub");
    await operate({ type: "node.evict", ...named("charlie") });
    await operate({ type: "folder.watch", group: "Web", paths: ["/etc/hostname"] });
    await change({ type: "configuration.revert", revision });
    for (const host of [active, standby]) expect(await sh(host, KEYS)).not.toContain(key);
    expect(await sh(charlie, `${KEYS}; ls /var/lib/understudy/folders; cat page`)).toBe("old");
    await eventually(active, "cibadmin --query --scope configuration").not.toContain("charlie");
    await expect.poll(async () => (await cluster())?.groups.Site?.state, slow).toBe("online");
    await isProtected();
  });

  it("leaves no keys, records or constraint when it is removed (L5)", async () => {
    await operate({ type: "folder.remove", resource: "Web-Sync" });
    for (const host of [active, standby])
      expect(await sh(host, `${KEYS}; ls /var/lib/understudy/folders; cat page`)).toBe("old");
    expect(await sh(active, "cibadmin --query --scope configuration")).not.toContain("understudy-folder");
  });

  it("synchronises again when Go Back restores it (L5)", async () => {
    const expectedRevision = (await cluster())?.revision ?? 0;
    await operate({ type: "configuration.revert", revision: expectedRevision - 1, expectedRevision });
    await isProtected();
    await sh(scene.stand.lab.host((await cluster())?.groups.Web?.owner ?? ""), "echo restored >page");
    for (const host of [active, standby]) await eventually(host, "cat page").toBe("restored");
  });

  it("starts where it last ran when an import restores it and takes its group offline (L7)", async () => {
    const params = { id: scene.clusterId };
    const { text: fileText } = await scene.stand.client.call("exportDefinition", { params });
    await findActive();
    await operate({ type: "folder.remove", resource: "Web-Sync" });
    await change({ type: "configuration.change", edits: [{ type: "rename", id: "Web", name: "Old" }] });
    await expect.poll(async () => (await cluster())?.groups.Old?.state, slow).toBe("online");
    if ((await cluster())?.groups.Old?.owner !== "bravo")
      await operate({ type: "group.move", group: "Old", node: "bravo" });
    await change({ type: "definition.import", fileText });
    await expect.poll(standings, slow).toMatchObject({ bravo: "newest", alpha: "behind" });
    await operate({ type: "group.bring-online", group: "Web" });
    await findActive();
    expect(active.name).toBe("bravo");
    await isProtected();
  });
});
