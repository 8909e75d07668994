import { until } from "@/lab/stand/until";
import { type Scene, SERVERS } from "@/lab/torture/month/scene";
import type { Request } from "@/lab/torture/month/subjects/subject";
import { isUpToDate, newestCopyOf } from "@/protocol/application";
import type { AttentionRemedy } from "@/protocol/attention";

/** How long a person watches before the next click. */
const PATIENCE_SECONDS = 15;
const ROUNDS = 10;

/** The request behind a button of the attention list; null: the button only shows something, or needs a judgement. */
function requestOf(remedy: AttentionRemedy, clusterId: string): Request | null {
  switch (remedy.do) {
    case "power-on":
      return { type: "node.fence", clusterId, node: remedy.node, action: "on", confirmName: "" };
    case "start-service":
      return { type: "node.start-service", clusterId, node: remedy.node };
    case "start-cluster":
      return { type: "cluster.start-service", clusterId };
    case "resume":
      return { type: "node.resume", clusterId, node: remedy.node };
    case "clean":
      return { type: "resource.clean", clusterId, resource: remedy.resource, node: remedy.node };
    case "bring-online":
      return remedy.kind === "group" ? { type: "group.bring-online", clusterId, group: remedy.name } : null;
    case "put-back":
      return { type: "cluster.put-back", clusterId };
    default:
      return null;
  }
}

/** Presses the buttons of the attention list, and takes the recommended copy where the console asks for a choice. */
async function followAdvice(scene: Scene): Promise<void> {
  const { cluster, dataSet } = await scene.now();
  const requests = cluster.attention.flatMap(({ remedies }) =>
    remedies.flatMap((each) => requestOf(each, cluster.id) ?? []),
  );
  for (const request of new Map(requests.map((each) => [JSON.stringify(each), each])).values())
    await scene.ask(request);
  const newest = newestCopyOf(dataSet);
  if (requests.length === 0 && dataSet.needsChoice && newest?.isPresent)
    await scene.ask(scene.subject.choose(cluster.id, dataSet.resource, newest.place));
}

/** What only hands can do: plug cables in, start agents, and switch on servers that no node can switch on. */
async function repairByHand(scene: Scene): Promise<void> {
  for (const name of scene.unplugged) await scene.host(name).plug("private");
  scene.unplugged.clear();
  for (const host of SERVERS.map((name) => scene.host(name))) {
    await host.start();
    if (scene.agentless.delete(host.name)) await host.exec(["systemctl", "start", "understudy-agent"]);
  }
}

/** Returns whether clients can write again. No shell on a node is used, except to start an agent. */
export async function bringBack(scene: Scene): Promise<boolean> {
  for (let round = 0; round < ROUNDS; round++) {
    if (await scene.serves(PATIENCE_SECONDS)) return true;
    if (round >= 2 || !(await scene.cluster()).seenBy) await repairByHand(scene);
    await followAdvice(scene);
  }
  return false;
}

/** Repairs everything. Returns whether the console then shows every copy as up to date, and at least two. */
export async function protectAgain(scene: Scene): Promise<boolean> {
  await repairByHand(scene);
  const isProtected = async () => {
    const { cluster, dataSet } = await scene.now();
    const copies = dataSet.copies.filter(({ standing }) => standing !== "absent");
    const areUp = Object.values(cluster.nodes).every(
      ({ state, agent }) => state === "up" && agent === "connected",
    );
    return areUp && copies.length >= Math.min(2, dataSet.copies.length) && copies.every(isUpToDate);
  };
  for (let round = 0; round < ROUNDS; round++) {
    if (await until("protection", PATIENCE_SECONDS, isProtected).catch(() => false)) return true;
    await followAdvice(scene);
    const { cluster, dataSet } = await scene.now();
    const empty = dataSet.copies.find(({ standing, isPresent }) => standing === "absent" && isPresent);
    const request = empty && scene.subject.addCopy?.(cluster.id, dataSet.resource, empty.place);
    if (request) await scene.ask(request);
  }
  return false;
}
