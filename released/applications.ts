import { installOffered } from "@/lab/install-offered";
import type { Lab, LabHost } from "@/lab/lab";
import { diskNodes, makeReplicatedDisk, makeVolumes } from "@/lab/stand/disk-cluster";
import { sqlDialects } from "@/lab/stand/sql-dialects";
import type { Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";
import { groupAddress, webGroup } from "@/lab/stand/web-cluster";
import type { ConsoleState } from "@/protocol/console-state";

// A database, a folder and a replicated disk on alpha and bravo, which have their own kernel. Released consoles get these
// requests, so they may use only what the oldest of them accepts.

export type Scene = Pick<Stand, "lab" | "client"> & { clusterId: string };

export const FOLDER = "/srv/web";
export const MOUNT_POINT = "/srv/data";
/** The groups of the database, the folder and the disk. */
export const groups = { database: "Shop", folder: "Web", disk: "Data" } as const;
export const webAddress = (lab: Lab): string => groupAddress(lab, 0);
export const databaseAddress = (lab: Lab): string => groupAddress(lab, 1);

const slow = { timeoutMs: 180_000 };

export const onNodes = <T>(lab: Lab, work: (host: LabHost) => Promise<T>): Promise<T[]> =>
  Promise.all(diskNodes.map((node) => work(lab.host(node))));

/** Call it before the cluster exists: an installation delays Corosync. */
export async function prepareServers(lab: Lab, morePackages: string[] = []): Promise<void> {
  await onNodes(lab, async (host) => {
    await installOffered(host, ["postgresql", "unison", ...morePackages]);
    await host.run(["systemctl", "disable", "postgresql"], slow);
    await host.run(["systemctl", "enable", "--now", "ssh"], slow);
    await makeVolumes(host, { data: 128 });
  });
  const alpha = lab.host("alpha");
  await alpha.run(["systemctl", "start", "postgresql"], slow);
  const { local, seed } = sqlDialects.postgresql;
  await alpha.run(local, { input: `${seed} create table orders (id int primary key);` });
}

/** A group with only an address, and with the defaults of its release. */
export async function makeWebGroup(scene: Scene): Promise<void> {
  const { lab, client, clusterId } = scene;
  const { failoverLimit: _, resources, ...web } = webGroup(webAddress(lab));
  const group = {
    ...web,
    resources: resources.slice(0, 1).map(({ fastDetection: _, ...address }) => address),
  };
  await client.operate({ type: "group.create", clusterId, group });
  await ownerOf(scene, groups.folder);
}

/** The group Web must exist. */
export async function makeApplications(scene: Scene): Promise<void> {
  const { lab, client, clusterId } = scene;
  const disk = { clusterId, name: groups.disk, device: "/dev/lab/data", mountPoint: MOUNT_POINT };
  await makeReplicatedDisk(scene, disk);
  await lab.host(await ownerOf(scene, groups.folder)).writeFile(`${FOLDER}/index.html`, "Welcome\n");
  await client.operate(
    {
      type: "folder.synchronise",
      clusterId,
      group: groups.folder,
      settings: { directory: FOLDER, excludes: ["*.log"], pauseSeconds: 3 },
    },
    { seconds: 300 },
  );
  await client.operate(
    {
      type: "database.create",
      clusterId,
      name: groups.database,
      engine: "postgresql",
      source: "alpha",
      network: "private",
      address: databaseAddress(lab),
      readAddress: groupAddress(lab, 2),
    },
    { seconds: 400 },
  );
  await waitAllProtected(scene);
}

export const ownerOf = ({ client, clusterId }: Scene, group: string): Promise<string> =>
  client.waitForState(`${group} is online`, 240, ({ clusters }) => {
    const found = clusters[clusterId]?.groups[group];
    return found?.state === "online" && found.owner;
  });

/** Waits until the console shows both nodes up, and two current copies of all data. */
export async function waitAllProtected({ client, clusterId }: Scene): Promise<void> {
  let cluster: ConsoleState["clusters"][string] | undefined;
  const shown = () => JSON.stringify([cluster?.databases, cluster?.replicatedDisks, cluster?.syncedFolders]);
  await until(
    () => `all data is protected; the console shows ${shown()}`,
    300,
    async () => {
      cluster = (await client.state()).clusters[clusterId];
      const folder = cluster?.syncedFolders[0]?.copies[0];
      return (
        diskNodes.every((node) => cluster?.nodes[node]?.state === "up") &&
        cluster?.databases[0]?.state === "protected" &&
        cluster?.replicatedDisks[0]?.state === "protected" &&
        folder?.problem === null &&
        folder.behindSeconds !== null
      );
    },
  );
}
