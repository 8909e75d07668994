import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { installOffered } from "@/lab/install-offered";
import type { Lab, LabHost } from "@/lab/lab";
import { openLab } from "@/lab/open-lab";
import { BUILD_SECONDS } from "@/lab/stage";
import { until } from "@/lab/stand/until";
import { standIns } from "@/lab/suite";

// Only differences from Debian whose absence the tests in e2e/distributions would not notice.

const COROSYNC_CONF = `totem {
  version: 2
  cluster_name: lab
}
quorum {
  provider: corosync_votequorum
}
nodelist {
  node {
    nodeid: 1
    name: bravo
    ring0_addr: bravo
  }
}
`;
const claims = {
  el: { like: "rhel centos fedora", tools: ["dnf", "rpm"], open: "firewall-cmd --add-service=http" },
  suse: { like: "suse opensuse", tools: ["rpm", "zypper"], open: "firewall-cmd --add-service=http" },
  ubuntu: { like: "debian", tools: ["apt-get", "dpkg"], open: "ufw allow 80/tcp" },
};
const rpmCommands = {
  el: {
    enable: "dnf config-manager --set-enabled highavailability",
    needsRestart: "dnf needs-restarting --reboothint",
  },
  suse: { enable: "zypper modifyrepo --enable sle-ha", needsRestart: "zypper needs-rebooting" },
};

const run = (host: LabHost, line: string) => host.run(line.split(" "), { timeoutMs: 120_000 });
const has = async (host: LabHost, path: string) => (await host.exec(["test", "-e", path])).code === 0;

describe.each(standIns)("the stand-in %s", (suite) => {
  let lab: Lab;
  let node: LabHost;
  let bare: LabHost;
  beforeAll(async () => {
    lab = await openLab({ name: `${suite}-${process.pid}`, suite, servers: 2, clusterPackages: ["alpha"] });
    [node, bare] = [lab.host("alpha"), lab.host("bravo")];
  }, BUILD_SECONDS * 1000);
  afterAll(() => lab?.down());

  it("calls itself a stand-in and has only its family's package tools", async () => {
    for (const host of lab.hosts) {
      const release = await run(host, "cat /etc/os-release");
      expect(release).toMatch(/^PRETTY_NAME=.*stand-in/m);
      expect(release).toContain(`ID_LIKE="${claims[suite].like}"`);
      const programs = await run(host, "ls /usr/bin");
      expect(programs.match(/^(apt-get|dpkg|dnf|rpm|zypper)$/gm)).toEqual(claims[suite].tools);
    }
  });

  it("serves a client only after its firewall opens the port", async () => {
    await node.writeFile("/var/www/html/index.html", "served");
    await run(node, "systemctl start nginx");
    const ask = "curl --silent --connect-timeout 2 http://alpha/";
    expect(await run(node, ask)).toBe("served");
    await expect(run(bare, ask)).rejects.toThrow(/ended with (7|28)/);
    await run(node, claims[suite].open);
    expect(await run(bare, ask)).toBe("served");
  });

  if (suite === "ubuntu") return;
  const commands = rpmCommands[suite];

  it("can tell whether it needs a restart", async () => {
    expect(await run(node, commands.needsRestart)).toMatch(/Reboot .*not .*necessary/);
  });

  it("has cluster packages with their settings in /etc/sysconfig, and without a corosync.conf", async () => {
    await run(bare, commands.enable);
    await installOffered(bare, ["pacemaker", "fence-agents-all", "corosync-qnetd", "sbd"]);
    expect(await has(bare, "/etc/corosync/corosync.conf")).toBe(false);
    for (const unit of ["corosync", "corosync-qnetd", "pacemaker", "sbd"]) {
      expect(await run(bare, `systemctl show --property=EnvironmentFiles ${unit}`)).toContain(
        `/etc/sysconfig/${unit}`,
      );
      expect(await has(bare, `/etc/sysconfig/${unit}`)).toBe(true);
    }
  });

  if (suite === "el")
    it("runs a Pacemaker with EL's paths and options", async () => {
      await bare.writeFile("/etc/corosync/corosync.conf", COROSYNC_CONF);
      await run(bare, "systemctl start pacemaker");
      await until("bravo is online", 90, async () =>
        (await run(bare, "crm_mon -1")).includes("Online: [ bravo ]"),
      );
      expect(await run(bare, "ps -o args -u hacluster")).toContain(
        "/usr/libexec/pacemaker/pacemaker-controld",
      );
      expect(await run(bare, "pacemakerd --features")).toContain("compat-2.0");
      expect(await run(bare, "cibadmin --empty")).toContain('name="resource-stickiness" value="1"');
    });
});
