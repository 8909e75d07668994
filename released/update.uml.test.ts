// Runs alone: each host runs three applications on one processor, and their monitors time out beside another lab.
import { chmod, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { editsOf, firstChoices } from "@/features/up-to-date/model/offers";
import type { Lab, LabHost } from "@/lab/lab";
import { openLab } from "@/lab/open-lab";
import { SLOW } from "@/lab/plain-server/ledger";
import { ConsoleClient } from "@/lab/stand/console-client";
import { ConsoleProcess } from "@/lab/stand/console-process";
import { diskNodes, makeDiskCluster, waitProtected, waitSettled } from "@/lab/stand/disk-cluster";
import { until } from "@/lab/stand/until";
import { dataGapOf } from "@/protocol/data-gap";
import {
  groups,
  makeApplications,
  makeWebGroup,
  onNodes,
  ownerOf,
  prepareServers,
  type Scene,
  waitAllProtected,
} from "@/released/applications";
import { buildRelease } from "@/released/build-release";
import { databaseLedger, diskLedger, folderLedger, type Ledger } from "@/released/ledgers";
import { releasesWith } from "@/released/snapshot";
import { step } from "@/released/step";

/** A server's report can contain a reading of its folders that is this old. */
const FOLDER_READING_MS = 10_000;
/** While this file exists, a booted host starts neither Corosync nor SSH, so the survivor cannot get data from it. */
const HOLD_FILE = "/etc/hold";
const HOLD = `[Service]
TimeoutStartSec=infinity
ExecStartPre=/bin/sh -c 'while test -e ${HOLD_FILE}; do sleep 1; done'
`;

describe.each(releasesWith("nodes.json.br"))("a cluster that %s made", { timeout: 600_000 }, (release) => {
  let lab: Lab;
  let dataDir: string;
  let server: ConsoleProcess;
  let scene: Scene;
  let synchronisedBeforeUpgrade: number;
  let ledgers: { database: Ledger; disk: Ledger; folder: Ledger };

  beforeAll(async () => {
    const { program, Client } = await buildRelease(release);
    lab = await openLab({ name: `update-${process.pid}`, servers: 2, kernel: "uml" });
    dataDir = await mkdtemp(join(tmpdir(), "understudy-update-"));
    await chmod(dataDir, 0o755); // Postgres runs as another user and needs to enter it.
    server = await ConsoleProcess.start({ dataDir, address: lab.gateway, program });
    const client = await signIn(Client);
    await step("packages", () => prepareServers(lab));
    await step("cluster", async () => {
      scene = { lab, client, clusterId: await makeDiskCluster({ lab, client }, "office") };
      await makeWebGroup(scene);
      await step("applications", () => makeApplications(scene));
      await step("writers", () => moveAllTo("alpha"));
      ledgers = {
        disk: await diskLedger(scene),
        database: databaseLedger(scene),
        folder: folderLedger(scene),
      };
      await allAdvance();
    }).catch(async (thrown) => {
      await printTrouble(lab);
      throw thrown;
    });
  }, 1_800_000);

  afterAll(async () => {
    if (ledgers) await eachLedger((ledger) => ledger.stop());
    await server?.stop();
    await lab?.down();
    if (dataDir) await rm(dataDir, { recursive: true, force: true });
  }, 120_000);

  // Each test continues with the cluster that the previous one left.
  beforeEach(({ onTestFailed }) => onTestFailed(() => printTrouble(lab), 120_000));

  const eachLedger = <T>(work: (ledger: Ledger) => Promise<T>) =>
    Promise.all(Object.values(ledgers).map(work));
  const allAdvance = () => eachLedger((ledger) => ledger.advance(5));

  /** Waiting asks for the whole state again and again. The pause leaves the processors to the hosts. */
  async function signIn(Client: typeof ConsoleClient): Promise<ConsoleClient> {
    const client = new Client(server.url, (url, request) => pause(400).then(() => fetch(url, request)));
    await client.signIn("admin", server.password);
    return client;
  }

  async function shown() {
    const { clusters, servers } = await scene.client.state();
    const cluster = clusters[scene.clusterId];
    if (!cluster) throw new Error("The console does not show the cluster.");
    return { cluster, serverOf: (node: string) => servers[cluster.nodes[node]?.serverId ?? ""] };
  }

  async function moveAllTo(node: string): Promise<void> {
    const { client, clusterId } = scene;
    for (const group of Object.values(groups)) {
      if ((await ownerOf(scene, group)) === node) continue;
      await waitSettled(scene, clusterId);
      // The previous move can delay a folder's rounds, and the console refuses to move to a copy that is behind.
      await until(`${node} has the current data of ${group}`, 180, async () => {
        const { dataGaps = [] } = (await shown()).cluster;
        return dataGapOf(dataGaps, group, node) === null;
      });
      await client.operate({ type: "group.move", clusterId, group, node }, { seconds: 240 });
    }
    await waitAllProtected(scene);
    await waitSettled(scene, clusterId);
  }

  /** Pacemaker starts, stops and fails nothing, and no write fails. */
  async function withoutInterruption(work: () => Promise<void>): Promise<void> {
    const observe = async () => ({
      actions: await actionsOn(lab.host("alpha")),
      failedWrites: await eachLedger(async ({ failures }) => [...failures]),
    });
    const before = await observe();
    await work();
    await allAdvance();
    expect(await observe()).toEqual(before);
    expect((await shown()).cluster.drift).toBeNull();
  }

  /** Waits until these nodes, and no others, report with today's agent. */
  async function waitUpdated(nodes: string[]): Promise<void> {
    await scene.client.waitForState(`${nodes} are updated`, 420, ({ agent, servers, operations }) => {
      const updates = Object.values(operations).filter(({ type }) => type === "agents.update");
      const updated = Object.values(servers).filter(
        ({ report }) => report && report.agentDigest === agent?.digest,
      );
      return (
        updates.filter(({ state }) => state === "succeeded").length === nodes.length &&
        `${updated.map(({ hostname }) => hostname).sort()}` === `${nodes}`
      );
    });
  }

  /** According to the console, the standby has every file that is older. */
  const synchronisedUntil = (): Promise<number> =>
    until("the folder's lag is known", 120, async () => {
      const { cluster, serverOf } = await shown();
      const folder = cluster.syncedFolders[0];
      const [at, behind] = [serverOf(folder?.active ?? "")?.report?.at, folder?.copies[0]?.behindSeconds];
      return at !== undefined && typeof behind === "number" && at - behind * 1000 - FOLDER_READING_MS;
    });

  /** Returns a time that is later than now, when the console shows the folder as synchronised until then. */
  function waitSynchronised(): Promise<number> {
    const now = Date.now();
    return until("the folder is synchronised", 180, async () => {
      const time = await synchronisedUntil();
      return time > now && time;
    });
  }

  async function expectNoLoss(folderUntil: number): Promise<void> {
    expect
      .soft({
        database: await ledgers.database.lost(),
        disk: await ledgers.disk.lost(),
        folder: await ledgers.folder.lost(folderUntil),
      })
      .toEqual({ database: [], disk: [], folder: [] });
  }

  it("keeps serving while today's console takes over its data, and updates the standby's agent by itself", async () => {
    const { revision } = (await shown()).cluster;
    synchronisedBeforeUpgrade = await waitSynchronised();
    await withoutInterruption(async () => {
      await lab.host("alpha").run(["systemctl", "stop", "understudy-agent"], SLOW);
      await server.stop();
      server = await ConsoleProcess.start({ dataDir, address: lab.gateway, agentPort: server.agentPort });
      scene.client = await signIn(ConsoleClient);
      await waitUpdated(["bravo"]);
    });
    expect((await shown()).cluster.revision).toBe(revision);
  });

  it("fails over from the old release's node to the new one's, and the old one follows", async () => {
    const standby = (value: string) =>
      lab.host("bravo").run(["crm_standby", "--node=alpha", "--lifetime=reboot", `--update=${value}`], SLOW);
    await standby("on");
    for (const group of Object.values(groups))
      await until(`${group} is on bravo`, 240, async () => (await ownerOf(scene, group)) === "bravo");
    await standby("off");
    await allAdvance();
    await expectNoLoss(synchronisedBeforeUpgrade);
    await until("alpha's copy of the database follows", 240, async () =>
      (await shown()).cluster.databases[0]?.copies.some(({ report }) => report?.waitsFor?.includes("alpha")),
    );
    await until(
      "the read-only address is on alpha",
      120,
      async () => (await ownerOf(scene, `${groups.database}-Read`)) === "alpha",
    );
    await lab.host("bravo").run(["crm_resource", "--wait", "--timeout=180s"], { timeoutMs: 200_000 });
  });

  it("keeps serving while the agent that returns later is updated, and is protected again", async () => {
    await withoutInterruption(async () => {
      await lab.host("alpha").run(["systemctl", "start", "understudy-agent"], SLOW);
      await waitUpdated(diskNodes);
      await waitAllProtected(scene);
    });
  });

  it("is not protected until Bring Up to Date, which interrupts nothing", async () => {
    const { client, clusterId } = scene;
    expect((await shown()).cluster.verdicts[groups.database]?.answer).toBe("no");
    const proposals = await client.call("getSpeedProposals", { params: { id: clusterId } });
    const edits = editsOf(proposals, firstChoices(proposals));
    await withoutInterruption(async () => {
      await client.operate(
        { type: "configuration.change", clusterId, expectedRevision: proposals.revision, edits },
        { seconds: 240 },
      );
    });
    const answerFor = async (group: string) => {
      const verdict = (await shown()).cluster.verdicts[group];
      return verdict?.cause?.fallback ?? verdict?.answer;
    };
    for (const [group, answer] of [
      [groups.database, "yes"],
      [groups.disk, "yes"],
      [groups.folder, "may-lose"],
    ] as const)
      await expect.poll(() => answerFor(group), { timeout: 300_000, interval: 1000 }).toBe(answer);
  });

  it("loses nothing when the owner crashes, and is protected again when it returns", async () => {
    const owner = lab.host("bravo");
    for (const unit of ["corosync", "ssh"])
      await owner.writeFile(`/etc/systemd/system/${unit}.service.d/hold.conf`, HOLD);
    await owner.writeFile(HOLD_FILE, "");
    await owner.run(["sync"], { timeoutMs: 120_000 });
    const synchronised = await waitSynchronised();
    await owner.crash();
    for (const group of Object.values(groups))
      await until(`${group} is on alpha`, 240, async () => (await ownerOf(scene, group)) === "alpha");
    await allAdvance();
    await expectNoLoss(synchronised);

    await until("the old owner has booted", 240, () => owner.run(["rm", HOLD_FILE]));
    await waitAllProtected(scene);
    await waitProtected(scene, scene.clusterId);
  });

  it("has all data on the returned node", async () => {
    const synchronised = await waitSynchronised();
    await moveAllTo("bravo");
    await allAdvance();
    await expectNoLoss(synchronised);
    console.log(
      (await eachLedger(async (each) => `${each.name}: ${each.acknowledged.size} writes`)).join(", "),
    );
  });

  it("loses the release's SSH keys with their folder (L5)", async () => {
    const keys = () =>
      onNodes(lab, async (host) => (await host.exec(["cat", "/root/.ssh/authorized_keys"])).stdout.trim());
    for (const lines of await keys()) expect(lines).toContain("synced-folder");
    const resource = (await shown()).cluster.syncedFolders[0]?.resource ?? "";
    await scene.client.operate(
      { type: "folder.remove", clusterId: scene.clusterId, resource },
      { seconds: 240 },
    );
    await expect.poll(keys, { timeout: 60_000, interval: 1000 }).toEqual(["", ""]);
  });
});

/** Pacemaker's last action and last failure of each resource on each node. */
async function actionsOn(host: LabHost): Promise<string[]> {
  const status = await host.run(["cibadmin", "--query", "--scope", "status"]);
  const found = status.matchAll(
    /<lrm_rsc_op id="([^"]+_last_(?:failure_)?0)".*? on_node="(\w+)".*? call-id="(\d+)"/g,
  );
  const actions = [...found].map((match) => match.slice(1).join(" ")).sort();
  expect(actions).not.toHaveLength(0);
  return actions;
}

async function printTrouble({ hosts }: Lab): Promise<void> {
  const questions = [
    ["crm_mon", "--one-shot", "--inactive", "--show-node-attributes"],
    ["journalctl", "--priority=notice", "--lines=40", "--no-pager"],
    ["grep", "--recursive", "--include=*.history.json", "", "/var/lib/understudy-databases"],
  ];
  for (const host of hosts)
    for (const argv of questions) console.log(`${host.name}\n${await host.run(argv).catch(String)}`);
}
