import { chmod, cp, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Lab } from "@/lab/lab";
import { type LabOptions, openLab } from "@/lab/open-lab";
import type { ConsoleClient } from "@/lab/stand/console-client";
import { ConsoleProcess } from "@/lab/stand/console-process";
import { handOutNode } from "@/lab/stand/hand-out-node";
import type { LabIdentityProvider } from "@/lab/stand/identity-provider";
import { joinServers } from "@/lab/stand/join-servers";
import { likeWizard } from "@/lab/stand/like-wizard";
import {
  groupAddress,
  type LabCluster,
  labClusterPlan,
  labClusterSecrets,
  webGroup,
  writeStartPages,
} from "@/lab/stand/web-cluster";
import { defaultHostSuite } from "@/lab/suite";
import { LAN_SAFE_FOR_ANY_NODES } from "@/protocol/timing-profile";

/** The built console, signed in. */
export interface ConsoleStand {
  console: ConsoleProcess;
  client: ConsoleClient;
  /** With the agent that its servers get from the console. */
  agentFolder: string;
  close(): Promise<void>;
}

/** What browser tests and benchmarks stand on: the console and a lab of real hosts. */
export interface Stand extends ConsoleStand {
  lab: Lab;
}

interface StandOptions extends LabOptions {
  /** One through which people may sign in besides. */
  provider?: LabIdentityProvider;
  /** More environment variables of the console. */
  settings?: Record<string, string>;
  /** The console measures the availability of services in the lab's public network. */
  checksServices?: boolean;
  /** The built console; default: that of this checkout. */
  program?: string;
}

export async function openStand(options: StandOptions): Promise<Stand> {
  const lab = await openLab(options);
  const stand = await openConsole(lab.gateway, options).catch(async (thrown) => {
    await lab.down();
    throw thrown;
  });
  return { ...stand, lab, close: () => stand.close().finally(() => lab.down()) };
}

/** @param address under which servers reach it */
export async function openConsole(address: string, options: StandOptions = {}): Promise<ConsoleStand> {
  const { provider } = options;
  const dataDir = await mkdtemp(join(tmpdir(), "understudy-stand-"));
  await chmod(dataDir, 0o755); // Postgres runs as a user of its own and has to pass through
  let server: ConsoleProcess | null = null;
  const close = async () => {
    await server?.stop();
    await rm(dataDir, { recursive: true, force: true });
  };
  try {
    // Of its own, so that a test can have it hand out another one.
    const agentFolder = join(dataDir, "agent");
    await cp("dist/agent", agentFolder, { recursive: true, filter: (path) => path !== "dist/agent/node" });
    if ((options.suite ?? (await defaultHostSuite())) === "ubuntu") await handOutNode(agentFolder);
    const settings = {
      ...(provider && (await provider.settingsIn(dataDir))),
      UNDERSTUDY_AGENT_FOLDER: agentFolder,
      UNDERSTUDY_NOTIFICATION_HOSTS: "127.0.0.1",
      UNDERSTUDY_BACKUP_HOSTS: "127.0.0.1",
      UNDERSTUDY_DIRECTORY_HOSTS: "127.0.0.1",
      ...(options.checksServices && { UNDERSTUDY_CHECK_NETWORKS: `${address}/24` }),
      ...options.settings,
    };
    server = await ConsoleProcess.start({ dataDir, address, settings, program: options.program });
    provider?.serve(server.url);
    return { console: server, client: await server.signIn(), agentFolder, close };
  } catch (thrown) {
    await close();
    throw thrown;
  }
}

/** A cluster of lab hosts with the group Web. */
export interface WebCluster {
  id: string;
  name: string;
  /** The group's address, fetched from this machine as a client would. */
  address: string;
  /** Its page in the console. */
  url: string;
  /** From the request to both nodes Up, ms. */
  createMs: number;
}

interface ClusterOptions {
  name: string;
  hosts: string[];
  timing?: LabCluster["timing"];
  groups?: LabCluster["groups"];
  /** Without the power switch. */
  isUnfenced?: boolean;
  /** With the default timing and a test of the power switch. Otherwise with Corosync's consensus, which suits a busy machine. */
  isLikeWizard?: boolean;
  onStep?: (sentence: string) => void;
}

/** Joins hosts and makes them a cluster through the wizard's API. */
export async function makeCluster(
  { lab, client }: Pick<Stand, "lab" | "client">,
  plan: ClusterOptions,
): Promise<Pick<WebCluster, "id" | "url" | "createMs">> {
  const hosts = plan.hosts.map((name) => lab.host(name));
  const serverIds = await joinServers(client, hosts);
  await writeStartPages(hosts);
  const timing = plan.timing ?? (plan.isLikeWizard ? undefined : LAN_SAFE_FOR_ANY_NODES);
  const planned = labClusterPlan(lab, { ...plan, hosts, serverIds, timing });
  if (plan.isLikeWizard) await likeWizard(client, planned, labClusterSecrets(lab));
  const { onStep } = plan;
  const started = performance.now();
  await client.operate(
    plan.isUnfenced
      ? {
          type: "cluster.create",
          plan: { ...planned, fencing: { enabled: false, devices: [] } },
          secrets: {},
          confirmNoFencing: plan.name,
        }
      : { type: "cluster.create", plan: planned, secrets: labClusterSecrets(lab) },
    { seconds: 180, onStep },
  );
  const createMs = performance.now() - started;
  const id = await client.waitForState(`cluster ${plan.name}`, 10, (state) => {
    return Object.values(state.clusters).find((cluster) => cluster.name === plan.name)?.id;
  });
  return { id, url: `${client.url}/clusters/${id}`, createMs };
}

/** The same with the group Web. `addressOffset`: of its address among those of the lab; default 0. */
export async function makeWebCluster(
  { lab, client }: Pick<Stand, "lab" | "client">,
  plan: ClusterOptions & { addressOffset?: number; fastAgents?: boolean },
): Promise<WebCluster> {
  const { id, url, createMs } = await makeCluster({ lab, client }, plan);
  const { onStep } = plan;
  const address = groupAddress(lab, plan.addressOffset);
  await client.operate(
    { type: "group.create", clusterId: id, group: webGroup(address, plan.fastAgents) },
    { onStep },
  );
  await client.waitForState("group Web online", 60, (state) => {
    return state.clusters[id]?.groups.Web?.state === "online";
  });
  return { id, name: plan.name, address, url, createMs };
}
