import { randomUUID } from "node:crypto";
import { moveObstacle } from "@/features/planning/compiler/move-obstacle";
import { LATE_MINUTES, type ScheduledMove, scheduledMoveSchema } from "@/features/planning/protocol-moves";
import type { Operation } from "@/protocol/operation";
import { phrase } from "@/protocol/phrase";
import { type Phrase, type Problem, toProblem } from "@/protocol/problem";
import type { Prisma } from "@/server/database/generated/client";
import type { FeatureParts } from "@/server/feature-parts";
import { isTemporary } from "@/server/operations/request-for";

type Parts = Pick<FeatureParts, "clusters" | "database" | "operations" | "requestFor">;
export type StoredMove = ScheduledMove & { clusterId: string };

export async function readMoves({ clusters, database }: Parts, clusterId?: string): Promise<StoredMove[]> {
  const rows = await database.prisma.scheduledMove.findMany({ where: { clusterId }, orderBy: { at: "asc" } });
  return rows.map(({ clusterId: id, ...row }) => {
    const problem =
      row.state === "planned" ? moveObstacle(clusters.require(id).definition, row) : row.problem;
    return { ...scheduledMoveSchema.parse({ ...row, problem, at: row.at.getTime() }), clusterId: id };
  });
}

/** Starts a move that is due, or records how it ended. */
export async function advanceMove(parts: Parts, move: StoredMove): Promise<void> {
  if (move.at > Date.now() || (move.state !== "planned" && move.state !== "started")) return;
  const { prisma } = parts.database;
  const where = { id: move.id };
  // The console may have stopped between the request and its record.
  const found = await prisma.operation.findUnique({ where });
  if (found && !isOperationOf(move, found)) {
    // Viewers see the move's id, and callers choose the ids of their operations.
    const id = randomUUID();
    const { count } = await prisma.scheduledMove.updateMany({ where, data: { id } });
    return count > 0 ? advanceMove(parts, { ...move, id }) : undefined;
  }
  const data = found ? outcomeOf(await parts.operations.get(move.id)) : await start(parts, move);
  if (data.state !== move.state) await prisma.scheduledMove.updateMany({ where, data });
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

async function start(
  { clusters, operations, requestFor }: Parts,
  { id, clusterId, group, node, at, by, problem }: StoredMove,
): Promise<Progress> {
  if (problem) return { state: "skipped", problem };
  if (Date.now() > at + LATE_MINUTES * 60_000)
    return { state: "skipped", problem: phrase("scheduled-move.late", { node, minutes: LATE_MINUTES }) };
  const cluster = clusters.state(clusterId);
  if (cluster?.nodes[node]?.state !== "up" || operations.changeOf(clusterId)) return { state: "planned" };
  const type = cluster.groups[group]?.kind === "promotable" ? "group.move-promoted" : "group.move";
  try {
    await requestFor({ id, type, clusterId, group, node }, by);
    return { state: "started" };
  } catch (thrown) {
    const refusal = toProblem(thrown);
    return isTemporary(refusal.code) || refusal.code === "operation.id-taken"
      ? { state: "planned" }
      : { state: "skipped", problem: asPhrase(refusal) };
  }
}

const asPhrase = ({ code, params, message }: Problem): Phrase => ({ code, params, fallback: message });
