import { randomUUID } from "node:crypto";
import { fenceDevicesOf } from "@/compiler/editing/cluster-objects";
import { cloudDeviceOf, type Maintenance } from "@/features/cloud/protocol";
import { maintenanceStep, REQUESTER } from "@/features/cloud/server/maintenance-step";
import type { NodeDefinition } from "@/protocol/definition";
import { phrase } from "@/protocol/phrase";
import { type Problem, toProblem } from "@/protocol/problem";
import type { Trouble } from "@/server/attention/situation";
import type { FeatureParts } from "@/server/feature-parts";
import { repeat } from "@/server/repeat";
import type { Ending } from "@/server/shut-down";

/** Google announces a live migration one minute before. */
const EVERY_MS = 20_000;
const DRAIN_MINUTES = 15;

/** What a node last learned from its provider. */
interface Reading {
  device: string;
  drainMinutes: number;
  next: Maintenance | undefined;
  dueSince: number | null;
  /** false: `next` and `dueSince` are from an earlier reading. */
  isCurrent: boolean;
  problem: Problem | null;
}
/** By server id. */
type Readings = Map<string, Reading>;

/** Has every node of a cloud cluster ask for announced maintenance, and prove that it still reaches the API. */
export function startCloudWatch(parts: FeatureParts): Ending[] {
  const readings: Readings = new Map();
  parts.clusters.addTroubles(({ definition, cluster }) =>
    cluster.cloud?.range
      ? definition.nodes.flatMap(({ name, serverId }) => troublesOf(name, readings.get(serverId)))
      : [],
  );
  const watch = async (clusterId: string, nodes: NodeDefinition[]) => {
    await Promise.all(nodes.map((node) => read(parts, readings, clusterId, node)));
    // One node at a time: the next decision needs the state after this one.
    for (const node of nodes) if (await act(parts, readings, clusterId, node)) return;
  };
  return [
    repeat("cloud watch", EVERY_MS, parts, async () => {
      const clusters = parts.clusters
        .all()
        .filter(
          ({ id, creationOperationId }) => !creationOperationId && parts.clusters.state(id)?.cloud?.range,
        );
      const servers = new Set(
        clusters.flatMap(({ definition }) => definition.nodes.map(({ serverId }) => serverId)),
      );
      for (const serverId of readings.keys()) if (!servers.has(serverId)) readings.delete(serverId);
      await Promise.all(clusters.map(({ id, definition }) => watch(id, definition.nodes)));
    }),
  ];
}

async function read(
  { clusters, hub }: FeatureParts,
  readings: Readings,
  clusterId: string,
  { name, serverId }: NodeDefinition,
): Promise<void> {
  const device = cloudDeviceOf(fenceDevicesOf(clusters.require(clusterId).definition));
  if (!device) return;
  const settings = { ...device.parameters, ...(await clusters.secrets(clusterId))[device.name] };
  const input = { settings, instance: device.plugs[name] ?? "" };
  const drainMinutes = Number(settings.drain_minutes || DRAIN_MINUTES);
  const { next, dueSince = null } = readings.get(serverId) ?? {};
  const reading: Reading = {
    device: device.name,
    drainMinutes,
    next,
    dueSince,
    isCurrent: false,
    problem: null,
  };
  try {
    const { events } = await hub.runTask(serverId, "cloud.watch", input, { deadlineSeconds: 30 });
    const [first] = events.sort((a, b) => (a.at ?? 0) - (b.at ?? 0));
    const isDue = first && drainMinutes > 0 && (first.at ?? 0) - Date.now() <= drainMinutes * 60_000;
    reading.next = first;
    reading.dueSince = isDue ? (dueSince ?? Date.now()) : null;
    reading.isCurrent = true;
    await hub.runTask(serverId, "cloud.reach", input, { deadlineSeconds: 30 });
  } catch (thrown) {
    // A silent agent has an attention item of its own.
    const problem = toProblem(thrown);
    if (hub.isConnected(serverId) && problem.code !== "agent.lost") reading.problem = problem;
  }
  readings.set(serverId, reading);
}

/** Answers whether it requested an operation. */
async function act(
  { clusters, database, operations }: FeatureParts,
  readings: Readings,
  clusterId: string,
  { name, serverId, paused }: NodeDefinition,
): Promise<boolean> {
  const last = await database.prisma.operation.findFirst({
    where: { clusterId, subject: name, type: { in: ["node.drain", "node.resume"] } },
    orderBy: { requestedAt: "desc" },
    select: { type: true, requestedBy: true, requestedAt: true },
  });
  const reading = readings.get(serverId);
  const cluster = clusters.state(clusterId);
  const state = cluster?.nodes[name]?.state;
  if (!reading?.isCurrent || !state || operations.changeOf(clusterId)) return false;
  const hasStandby = Object.values(cluster.nodes).some((other) => {
    const theirs = readings.get(other.serverId);
    // A node that does not reach the API cannot take an address.
    const isReady = other.name !== name && other.state === "up" && theirs?.isCurrent && !theirs.problem;
    return isReady && (theirs.dueSince === null || (theirs.next?.at ?? 0) > (reading.next?.at ?? 0));
  });
  const type = maintenanceStep({
    state,
    isPaused: paused !== null,
    dueSince: reading.dueSince,
    hasStandby,
    last,
  });
  if (type) await operations.request({ id: randomUUID(), type, clusterId, node: name }, REQUESTER);
  return type !== null;
}

function troublesOf(node: string, reading: Reading | undefined): Trouble[] {
  if (!reading) return [];
  const { problem, next, device, drainMinutes: minutes } = reading;
  const common = { about: { kind: "node", name: node }, since: null } as const;
  const troubles: Trouble[] = [];
  if (problem)
    troubles.push({
      ...common,
      kind: "cloud-access",
      level: "at-risk",
      phrase: phrase("attention.cloud-access", { node }),
      causes: [{ code: problem.code, params: problem.params, fallback: problem.message }],
      remedies: [{ do: "edit-fence-device", device }],
    });
  if (next)
    troubles.push({
      ...common,
      kind: "cloud-maintenance",
      level: "notice",
      phrase:
        next.at === null
          ? phrase("attention.cloud-maintenance-now", { node, kind: next.kind })
          : phrase("attention.cloud-maintenance", {
              node,
              kind: next.kind,
              time: `${new Date(next.at).toISOString().slice(0, 16).replace("T", " ")} UTC`,
            }),
      causes: minutes > 0 ? [phrase("attention.cloud-drain", { minutes })] : [],
      remedies: [{ do: "drain", node }],
    });
  return troubles;
}
