import { until } from "@/lab/stand/until";
import type { Scene } from "@/lab/torture/month/scene";
import { settleSites } from "@/lab/torture/month/sites";
import type { Request } from "@/lab/torture/month/subjects/subject";
import { isUpToDate, newestCopyOf } from "@/protocol/application";
import type { AttentionRemedy } from "@/protocol/attention";

/** How long a person watches before the next click. */
const PATIENCE_SECONDS = 5;
/** Until then, only the console is used. */
const HANDS_AFTER_SECONDS = 20;
const GIVE_UP_SECONDS = 180;

/** Begins or ends the maintenance of a node, a group, a resource or the cluster. */
export function maintenanceOf(
  { kind, name }: { kind: string; name: string },
  clusterId: string,
  on: boolean,
): Request {
  if (kind === "node") return { type: "node.maintenance", clusterId, node: name, on };
  if (kind === "group") return { type: "group.maintenance", clusterId, group: name, on };
  if (kind === "resource") return { type: "resource.maintenance", clusterId, resource: name, on };
  return { type: "cluster.maintenance", clusterId, on };
}

/** The request behind a button of the attention list; null: the button only shows something, or needs a judgement. */
function requestOf(remedy: AttentionRemedy, clusterId: string): Request | null {
  switch (remedy.do) {
    case "power-on":
      return { type: "node.fence", clusterId, node: remedy.node, action: "on", confirmName: "" };
    case "start-service":
      return { type: "node.start-service", clusterId, node: remedy.node };
    case "evict":
      return {
        type: "node.evict",
        clusterId,
        node: remedy.node,
        confirmName: remedy.node,
        reason: "advised",
      };
    case "start-cluster":
      return { type: "cluster.start-service", clusterId };
    case "resume":
      return { type: "node.resume", clusterId, node: remedy.node };
    case "clean":
      return { type: "resource.clean", clusterId, resource: remedy.resource, node: remedy.node };
    case "bring-online":
      return remedy.kind === "group" ? { type: "group.bring-online", clusterId, group: remedy.name } : null;
    case "end-maintenance":
      return maintenanceOf(remedy, clusterId, false);
    case "put-back":
      return { type: "cluster.put-back", clusterId };
    default:
      return null;
  }
}

/** Presses the buttons of the attention list, and takes the recommended copy where the console asks for a choice. */
async function followAdvice(scene: Scene): Promise<void> {
  const requests: Request[] = [];
  for (const site of scene.sites) {
    const { id, attention } = await scene.cluster(site);
    requests.push(
      ...attention.flatMap(({ remedies }) => remedies.flatMap((each) => requestOf(each, id) ?? [])),
    );
  }
  for (const request of new Map(requests.map((each) => [JSON.stringify(each), each])).values())
    await scene.ask(request);
  if (requests.length > 0) return;
  const { cluster, dataSet } = await scene.now();
  const copy = dataSet.needsChoice ? newestCopyOf(dataSet) : null;
  const choice = copy?.isPresent && scene.subject.choose?.(cluster.id, dataSet.resource, copy.place);
  if (choice) await scene.ask(choice);
}

async function repairByHand(scene: Scene): Promise<void> {
  for (const name of scene.sites.flatMap(({ servers }) => servers)) await scene.repairHost(name);
}

/** Follows the console's advice until `isDone`. `act`: what else is done between two looks. */
async function advisedUntil(
  scene: Scene,
  isDone: () => Promise<boolean>,
  act: (seconds: number) => Promise<void>,
): Promise<boolean> {
  const began = performance.now();
  for (let seconds = 0; seconds < GIVE_UP_SECONDS; seconds = (performance.now() - began) / 1000) {
    if (await until("success", PATIENCE_SECONDS, isDone).catch(() => false)) return true;
    await act(seconds);
    await followAdvice(scene);
  }
  return until("success", PATIENCE_SECONDS, isDone).catch(() => false);
}

/** Returns whether clients can write again. No shell on a node is used, except to start an agent. */
export function bringBack(scene: Scene): Promise<boolean> {
  const since = performance.now();
  return advisedUntil(
    scene,
    async () => scene.ledger.hasWrittenSince(since),
    async (seconds) => {
      if (seconds >= HANDS_AFTER_SECONDS || !(await scene.cluster()).seenBy) await repairByHand(scene);
    },
  );
}

/** Repairs everything. @throws Error unless the console then shows every copy as up to date, and at least two */
export async function requireProtected(scene: Scene): Promise<void> {
  await repairByHand(scene);
  const isProtected = async () => {
    const { dataSet } = await scene.now();
    const copies = dataSet.copies.filter(({ standing }) => standing !== "absent");
    for (const site of scene.sites) {
      const nodes = Object.values((await scene.cluster(site)).nodes);
      if (!nodes.every(({ state, agent }) => state === "up" && agent === "connected")) return false;
    }
    if (copies.length < Math.min(2, dataSet.copies.length) || !copies.every(isUpToDate)) return false;
    return !scene.otherSite || settleSites(scene, scene.otherSite);
  };
  const isRepaired = await advisedUntil(scene, isProtected, async () => {
    const { cluster, dataSet } = await scene.now();
    // Not a problem, so the attention list does not offer it.
    for (const { name: node, state } of Object.values(cluster.nodes))
      if (state === "paused") await scene.ask({ type: "node.resume", clusterId: cluster.id, node });
    for (const { place, standing, isPresent } of dataSet.copies)
      if (standing === "absent" && isPresent) await scene.addCopy(place);
  });
  if (!isRepaired) throw new Error("the application could not be protected again from the console");
}
