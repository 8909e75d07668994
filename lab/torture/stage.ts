import { readFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import type { LabHost } from "@/lab/lab";
import { command } from "@/lab/run-command";
import { changeDefinition } from "@/lab/stand/cluster-commands";
import { delayInMilliseconds } from "@/lab/stand/delay-in-milliseconds";
import { makeCluster, openStand, type Stand } from "@/lab/stand/stand";
import { addressResource, groupAddress } from "@/lab/stand/web-cluster";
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
  ledgerDisk: string;
  tokenDisk: string;
}

export interface StageOptions {
  name: string;
  /** false: the nodes are never fenced, and a split makes two owners. */
  fencing: boolean;
  /** The timing LAN-fast, the shortest fencing delay and the fast address agent. */
  fast?: boolean;
  onProgress?: (line: string) => void;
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

async function setStage(stand: Stand, { fencing, fast, onProgress }: StageOptions): Promise<Stage> {
  const { lab, client } = stand;
  const hosts = lab.hosts.map(({ name }) => name);
  await Promise.all(lab.hosts.map(installLedger));
  await Promise.all(lab.hosts.map(addMissingPrograms));
  const [tokenDisk = "", ledgerDisk = ""] = lab.sharedDiskDevices;
  await command(["mkfs.ext4", "-q", ledgerDisk]);
  onProgress?.("cluster: making it, with the ledger");
  const { id: clusterId } = await makeCluster(stand, {
    name: "torture",
    hosts,
    timing: fast ? profileTiming("lan-fast", hosts.length) : undefined,
    isLikeWizard: true,
    isUnfenced: !fencing,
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
  return { stand, clusterId, group: LEDGER_GROUP, service: "Ledger", hosts, address, ledgerDisk, tokenDisk };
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
