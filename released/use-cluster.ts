import { addNode } from "@/lab/stand/cluster-commands";
import type { ConsoleClient } from "@/lab/stand/console-client";
import { diskNodes, waitSettled } from "@/lab/stand/disk-cluster";
import { joinServers } from "@/lab/stand/join-servers";
import { makeCluster } from "@/lab/stand/stand";
import { groupAddress } from "@/lab/stand/web-cluster";
import { FOLDER, groups, ownerOf, type Scene, waitAllProtected } from "@/released/applications";
import { moveDrill } from "@/released/use-console";

// Operations that fill a snapshot with history, and make the agents send each kind of message.

type Request = Parameters<ConsoleClient["operate"]>[0];
const reason = "recorded";
const wait = { seconds: 240 };

/** A refusal is worth recording too, so it does not end the run. */
const tell = (type: Request["type"], operation: Promise<unknown>): Promise<void> =>
  operation.then(
    () => console.log(`${type} succeeded`),
    (thrown: Error) => console.log(`${type} refused: ${thrown.message}`),
  );
const attempt = ({ client }: Scene, request: Request) => tell(request.type, client.operate(request, wait));

export const standbyOf = async (scene: Scene, group: string): Promise<string> =>
  (await ownerOf(scene, group)) === "alpha" ? "bravo" : "alpha";

export async function runEverydayCommands(scene: Scene): Promise<void> {
  const { clusterId } = scene;
  const node = await standbyOf(scene, groups.folder);
  await attempt(scene, { type: "drill.run", clusterId, plan: moveDrill(scene, node) });
  await attempt(scene, { type: "group.move", clusterId, group: groups.folder, node });
  await attempt(scene, { type: "fencing.test", clusterId, device: "power-switch" });
  await attempt(scene, { type: "resource.fail", clusterId, resource: "Web-Address", node });
  await attempt(scene, { type: "resource.clean", clusterId, resource: "Web-Address" });
  await attempt(scene, { type: "node.drain", clusterId, node });
  await attempt(scene, { type: "node.resume", clusterId, node });
  for (const on of [true, false]) await attempt(scene, { type: "cluster.maintenance", clusterId, on });
  await attempt(scene, { type: "cluster.validate", clusterId });
  await attempt(scene, { type: "cluster.replace-key", clusterId });
}

/** charlie is added and evicted, gets a cluster of its own that is destroyed, and is switched off. */
export async function useThirdServer(scene: Scene): Promise<void> {
  const { lab, client, clusterId } = scene;
  const charlie = lab.host("charlie");
  const serverId = (await joinServers(client, [charlie])).get("charlie") ?? "";
  await tell("cluster.add-node", addNode(client, clusterId, charlie, wait));
  await attempt(scene, { type: "node.evict", clusterId, node: "charlie", confirmName: "charlie", reason });
  await client.waitForState("charlie is free", 60, ({ servers }) => {
    return servers[serverId]?.report?.existingCluster.corosyncConf === false;
  });
  const { id } = await makeCluster(scene, { name: "trial", hosts: ["charlie"] });
  await attempt(scene, { type: "cluster.destroy", clusterId: id, confirmName: "trial", reason });
  await charlie.crash();
}

/** Changes settings of disk and folder, and fences the database's primary, so that the nodes' records have a past. */
export async function useApplications(scene: Scene): Promise<void> {
  const { client, clusterId } = scene;
  const resource = `${groups.disk}-Copy`;
  const settings = { mode: "synchronous", copyLimitMib: 50, compareEveryDays: 7 } as const;
  await attempt(scene, { type: "replicated-disk.configure", clusterId, resource, settings });
  await attempt(scene, { type: "replicated-disk.compare", clusterId, resource });
  await attempt(scene, {
    type: "folder.watch",
    clusterId,
    group: groups.folder,
    paths: ["/etc/nginx/nginx.conf"],
  });
  await client.call("compareFolder", { params: { id: clusterId }, body: { path: FOLDER } });
  const node = await ownerOf(scene, groups.database);
  await scene.lab.host(node).run(["sync"], { timeoutMs: 120_000 });
  await attempt(scene, { type: "node.fence", clusterId, node, action: "reboot", confirmName: node, reason });
  await client.waitForState("the database has failed over", 240, ({ clusters }) => {
    return ![node, null, undefined].includes(clusters[clusterId]?.databases[0]?.primary);
  });
  await waitAllProtected(scene);
  await waitSettled(scene, clusterId);
}

/** HAProxy in front of nginx. Shares need an nftables hook that these hosts' kernel lacks. */
export async function makeFarm({ lab, client, clusterId }: Scene): Promise<void> {
  await client.operate(
    {
      type: "farm.create",
      clusterId,
      name: "Portal",
      mechanism: "haproxy",
      address: groupAddress(lab, 11),
      settings: {
        servers: diskNodes,
        rules: [{ protocol: "tcp", from: 8080, to: 8080, serverPort: 80 }],
        check: { kind: "http", port: 80 },
      },
    },
    { seconds: 240 },
  );
}
