import { randomUUID } from "node:crypto";
import { moveObstacle } from "@/features/planning/compiler/move-obstacle";
import { LATE_MINUTES, type ScheduledMove, scheduledMoveSchema } from "@/features/planning/protocol-moves";
import type { Operation } from "@/protocol/operation";
import { phrase } from "@/protocol/phrase";
import { asPhrase, type Phrase } from "@/protocol/problem";
import type { Prisma } from "@/server/database/generated/client";
import type { FeatureParts } from "@/server/feature-parts";
import type { DueWork } from "@/server/schedule/schedule";

type Parts = Pick<FeatureParts, "clusters" | "database" | "operations">;
export type StoredMove = ScheduledMove & { clusterId: string };

export async function readMoves(
  { clusters, database }: Parts,
  where: Prisma.ScheduledMoveWhereInput = {},
): Promise<StoredMove[]> {
  const rows = await database.prisma.scheduledMove.findMany({ where, orderBy: { at: "asc" } });
  return rows.map(({ clusterId: id, ...row }) => {
    const problem =
      row.state === "planned" ? moveObstacle(clusters.require(id).definition, row) : row.problem;
    return { ...scheduledMoveSchema.parse({ ...row, problem, at: row.at.getTime() }), clusterId: id };
  });
}

/** The moves whose time has come, and whose id no operation has. */
export async function dueMoves(parts: Parts, now: number): Promise<DueWork[]> {
  const { clusters, database } = parts;
  const due: DueWork[] = [];
  const open = await readMoves(parts, { at: { lte: new Date(now) }, state: { in: ["planned", "started"] } });
  for (const { id, clusterId, group, node, at, by, problem } of open) {
    if ((await database.prisma.operation.count({ where: { id } })) > 0) continue;
    const cluster = clusters.state(clusterId);
    const type = cluster?.groups[group]?.kind === "promotable" ? "group.move-promoted" : "group.move";
    const isTargetUp = cluster?.nodes[node]?.state === "up";
    due.push({
      clusterId,
      by,
      subject: group,
      at,
      latestStart: at + LATE_MINUTES * 60_000,
      obstacle: problem,
      waitsFor: isTargetUp ? null : phrase("scheduled-move.late", { node, minutes: LATE_MINUTES }),
      start: (request) => request({ id, type, clusterId, group, node }),
      close: (skipped) =>
        database.prisma.scheduledMove.updateMany({
          where: { id },
          data: skipped ? { state: "skipped", problem: skipped } : { state: "started" },
        }),
    });
  }
  return due;
}

/** Records how the operation of a move stands. A move may still be planned then, if the console stopped after the request. */
export async function followMove(
  { database: { prisma }, operations }: Parts,
  move: StoredMove,
): Promise<void> {
  if (move.at > Date.now() || (move.state !== "planned" && move.state !== "started")) return;
  const where = { id: move.id };
  const found = await prisma.operation.findUnique({ where });
  if (!found) return;
  if (isOperationOf(move, found)) {
    const data = outcomeOf(await operations.get(move.id));
    if (data.state !== move.state) await prisma.scheduledMove.updateMany({ where, data });
  } else {
    // Viewers see the move's id, and callers choose the ids of their operations.
    await prisma.scheduledMove.updateMany({ where, data: { id: randomUUID() } });
  }
}

const isOperationOf = (
  move: StoredMove,
  { clusterId, type, subject, requestedBy, requestedAt }: Prisma.OperationGetPayload<Record<string, never>>,
): boolean =>
  clusterId === move.clusterId &&
  (type === "group.move" || type === "group.move-promoted") &&
  subject === move.group &&
  requestedBy === move.by &&
  requestedAt.getTime() >= move.at;

interface Progress {
  state: ScheduledMove["state"];
  problem?: Phrase;
}

function outcomeOf(operation: Operation): Progress {
  if ("problem" in operation) return { state: "failed", problem: asPhrase(operation.problem) };
  return { state: operation.state === "succeeded" ? "succeeded" : "started" };
}
