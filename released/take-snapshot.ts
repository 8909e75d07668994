import { existsSync } from "node:fs";
import { rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { Lab, LabHost } from "@/lab/lab";
import { openLab } from "@/lab/open-lab";
import { command } from "@/lab/run-command";
import { build } from "@/lab/stand/build";
import { ConsoleClient } from "@/lab/stand/console-client";
import { diskNodes, makeDiskCluster } from "@/lab/stand/disk-cluster";
import { groups, makeApplications, makeWebGroup, onNodes, prepareServers } from "@/released/applications";
import { protectShop } from "@/released/protect-shop";
import { recordAgents, recordedAgents } from "@/released/record-agents";
import { recordNodes } from "@/released/record-nodes";
import { dataWithReplacedKeys } from "@/released/snapshot";
import { step } from "@/released/step";
import {
  makeFarm,
  runEverydayCommands,
  standbyOf,
  useApplications,
  useThirdServer,
} from "@/released/use-cluster";
import { addBackups, addChannels, addPeopleAndTokens, addSchedules } from "@/released/use-console";
import { type Recording, writeSnapshot } from "@/released/write-snapshot";
import { ConsoleUnderTest, PASSWORD } from "@/server/testing/console-under-test";

// `tsx released/take-snapshot.ts COMMIT`, in a checkout of that commit: uses its console on lab hosts, and writes released/COMMIT.

async function record(lab: Lab, tested: ConsoleUnderTest, dataDir: string): Promise<Recording> {
  const client = new ConsoleClient(tested.url);
  await client.signIn("admin", PASSWORD);
  await tested.confirmAll();
  const secrets = [lab.powerSwitch.password, ...(await addPeopleAndTokens(client))];
  const closeReceivers = await addChannels(client);
  await addBackups(client);
  const hosts: [LabHost, LabHost] = [await lab.addHost(), await lab.addHost()];
  await step("protected service", () => protectShop({ lab, client }, hosts));
  const pair = await recordNodes(hosts);
  for (const host of hosts) await host.crash(); // Frees the processors for the next cluster.
  await step("packages", async () => {
    await prepareServers(lab, ["haproxy"]);
    await onNodes(lab, (host) => host.run(["systemctl", "enable", "--now", "nginx"], { timeoutMs: 120_000 }));
  });
  const clusterId = await step("cluster", () => makeDiskCluster({ lab, client }, "office"));
  const scene = { lab, client, clusterId };
  await makeWebGroup(scene);
  await addSchedules(scene, await standbyOf(scene, groups.folder));
  await step("everyday commands", () => runEverydayCommands(scene));
  await step("a third server", () => useThirdServer(scene));
  await step("disk, folder and database", () => makeApplications(scene));
  await step("failover", () => useApplications(scene));
  await step("farm", () => makeFarm(scene));
  const nodes = await recordNodes(diskNodes.map((node) => lab.host(node)));
  await closeReceivers();
  return { dataDir, agents: await recordedAgents(), nodes, pair, secrets };
}

const [commit = ""] = process.argv.slice(2);
if (!/^[0-9a-f]{7,40}$/.test(commit)) throw new Error("Usage: tsx released/take-snapshot.ts COMMIT");
const folder = join("released", commit);
if (existsSync(folder)) throw new Error(`${folder} exists. A snapshot is never replaced.`);
const changed = await command(["git", "diff", "--name-only", commit, "--", ".", ":!released"]);
if (changed) throw new Error(`Check out ${commit} first. These files differ from it:\n${changed}`);

await build(console.log);
recordAgents();
const dataDir = await dataWithReplacedKeys();
const lab = await step("hosts", () =>
  openLab({ name: `snapshot-${process.pid}`, servers: 3, kernel: "uml", memoryMiB: 2048 }),
);
let tested: ConsoleUnderTest | null = null;
let recording: Recording;
try {
  tested = await ConsoleUnderTest.start({
    UNDERSTUDY_DATA: dataDir,
    UNDERSTUDY_AGENT_BIND: lab.gateway,
    UNDERSTUDY_ADDRESS: lab.gateway,
    UNDERSTUDY_CHECK_NETWORKS: `${lab.gateway}/24`,
  });
  recording = await record(lab, tested, dataDir);
} finally {
  await tested?.stop();
  await lab.down();
}
// If the last step fails, this file saves another run on hosts.
await writeFile(join(dataDir, "recording.json"), JSON.stringify(recording), { mode: 0o600 });
await step(`writing ${folder} from ${dataDir}`, () => writeSnapshot(folder, recording));
await rm(dataDir, { recursive: true });
process.exit(0);
