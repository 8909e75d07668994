import { readFile, stat } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import type { Lab, LabHost } from "@/lab/lab";
import { command } from "@/lab/run-command";
import { changeDefinition } from "@/lab/stand/cluster-commands";
import { delayInMilliseconds } from "@/lab/stand/delay-in-milliseconds";
import { joinServers } from "@/lab/stand/join-servers";
import { likeWizard } from "@/lab/stand/like-wizard";
import { openStand, type Stand } from "@/lab/stand/stand";
import { addressResource, groupAddress, labClusterPlan, labClusterSecrets } from "@/lab/stand/web-cluster";
import { LEDGER_PORT } from "@/lab/torture/ledger/ledger-client";
import type { GroupDefinition } from "@/protocol/definition";
import { profileTiming } from "@/protocol/timing-profile";

export const LEDGER_FOLDER = "/srv/ledger";
const LEDGER_GROUP = "Ledgers";
const agentFile = fileURLToPath(new URL("ledger/lab-ledger", import.meta.url));

/** What the torture plays on: two nodes with a ledger on a shared disk, its address, and a console. */
export interface Stage {
  stand: Stand;
  clusterId: string;
  group: string;
  service: string;
  hosts: string[];
  address: string;
  /** As this machine sees them. */
  ledgerDisk: { device: string; number: number };
  tokenDisk: string;
  fencing: boolean;
}

export interface StageOptions {
  name: string;
  /** false: the nodes are never fenced, and a split makes two owners. */
  fencing: boolean;
  /** The timing LAN-fast, the shortest fencing delay and the fast address agent. */
  fast?: boolean;
  onProgress: (line: string) => void;
}

export async function openStage(options: StageOptions): Promise<Stage> {
  const { name, onProgress } = options;
  const stand = await openStand({ name, servers: 2, sharedDisks: 2, sharedDiskMiB: 64, onProgress });
  try {
    return await setStage(stand, options);
  } catch (thrown) {
    await stand.close();
    throw thrown;
  }
}

async function setStage(stand: Stand, { fencing, fast, onProgress: say }: StageOptions): Promise<Stage> {
  const { lab, client } = stand;
  const serverIds = await joinServers(client, lab.hosts);
  await Promise.all(lab.hosts.map(installLedger));
  await Promise.all(lab.hosts.map(addMissingPrograms));
  const [tokenDisk = "", ledgerDisk = ""] = lab.sharedDiskDevices;
  await command(["mkfs.ext4", "-q", ledgerDisk]);
  const timing = fast ? profileTiming("lan-fast", lab.hosts.length) : undefined;
  const planned = labClusterPlan(lab, { name: "torture", hosts: lab.hosts, serverIds, timing });
  await likeWizard(client, planned, labClusterSecrets(lab));
  say("cluster: making it, with the ledger");
  await client.operate(
    fencing
      ? { type: "cluster.create", plan: planned, secrets: labClusterSecrets(lab) }
      : {
          type: "cluster.create",
          plan: { ...planned, fencing: { enabled: false } },
          secrets: {},
          confirmNoFencing: planned.name,
        },
    { seconds: 180 },
  );
  const clusterId = await client.waitForState("the cluster", 10, (state) => {
    return Object.values(state.clusters).find((cluster) => cluster.name === planned.name)?.id;
  });
  if (fast && fencing) await delayInMilliseconds(client, clusterId);
  const address = groupAddress(lab);
  await client.operate({ type: "group.create", clusterId, group: ledgerGroup(address, fast) });
  await changeDefinition(client, clusterId, [
    { type: "set-detection", resource: "Ledger", detection: "fast", pidFile: "/run/lab-ledger.pid" },
    {
      type: "set-health-checks",
      resource: "Ledger",
      isAlive: null,
      looksAlive: { seconds: 2, timeoutSeconds: 5 },
    },
    { type: "set-network-watch", group: LEDGER_GROUP, networks: ["public"] },
  ]);
  await client.waitForState("the ledger online", 60, (state) => {
    return state.clusters[clusterId]?.groups[LEDGER_GROUP]?.state === "online";
  });
  return {
    stand,
    clusterId,
    group: LEDGER_GROUP,
    service: "Ledger",
    address,
    tokenDisk,
    fencing,
    hosts: lab.hosts.map((host) => host.name),
    ledgerDisk: { device: ledgerDisk, number: (await stat(ledgerDisk)).rdev },
  };
}

export async function installLedger(host: LabHost, area: number): Promise<void> {
  const agent = await readFile(agentFile, "utf8");
  await host.writeFile("/usr/lib/ocf/resource.d/lab/ledger", agent, 0o755);
  await host.writeFile("/etc/lab-ledger-area", `${area}\n`);
  await host.run(["mkdir", "-p", LEDGER_FOLDER]);
}

async function addMissingPrograms(host: LabHost): Promise<void> {
  // The agent of file systems insists on these. The kernel is the machine's, with nothing to load; and who keeps a file
  // system busy it finds in /proc ("safe").
  for (const wanted of ["/usr/sbin/modprobe", "/usr/bin/fuser"])
    await host.run(["ln", "-sf", "/bin/true", wanted]);
}

const resource = {
  description: "",
  dependsOn: [],
  online: true,
  pendingTimeoutSeconds: null,
  monitorSeconds: 10,
};

function ledgerGroup(address: string, fast?: boolean): GroupDefinition {
  return {
    name: LEDGER_GROUP,
    description: "",
    online: true,
    preferredOwners: [],
    failoverLimit: null,
    resources: [
      {
        ...resource,
        name: "Ledger-Disk",
        type: "ocf:heartbeat:Filesystem",
        parameters: {
          device: "/dev/shared1",
          directory: LEDGER_FOLDER,
          fstype: "ext4",
          force_unmount: "safe",
        },
      },
      ...ledgerResources(address, "/dev/shared0", fast),
    ],
  };
}

/** The address and the service. `tokens`: the disk on which the service notes where it runs. */
const ledgerResources = (address: string, tokens: string, fast = false): GroupDefinition["resources"] => [
  { ...resource, name: "Ledger-Address", ...addressResource(address, fast) },
  {
    ...resource,
    name: "Ledger",
    type: "ocf:lab:ledger",
    parameters: {
      address,
      port: String(LEDGER_PORT),
      tokens,
      ledger: `${LEDGER_FOLDER}/ledger`,
    },
  },
];

/** The same without tokens. The ledger's own check gives up sooner than a cluster disk may pause, so it runs rarely. */
export const patientLedgerResources = (address: string): GroupDefinition["resources"] =>
  ledgerResources(address, "/dev/null").map((each) => ({ ...each, monitorSeconds: 86_400 }));

/** Where the sampler finds out which processes are a host's. */
export async function processFiles(lab: Lab): Promise<Record<string, string>> {
  const entries = lab.hosts.map(async (host) => [host.name, await host.firstProcessesFile()] as const);
  return Object.fromEntries(await Promise.all(entries));
}
