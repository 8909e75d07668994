import { randomUUID } from "node:crypto";
import { moveObstacle } from "@/features/planning/compiler/move-obstacle";
import type { scheduledMoveApi } from "@/features/planning/protocol-moves";
import { dueMoves, followMove, readMoves, type StoredMove } from "@/features/planning/server/run-moves";
import { phrase, problemError, refusalError } from "@/protocol/phrase";
import type { Trouble } from "@/server/attention/situation";
import type { DeleteWithCluster } from "@/server/clusters/definition-store";
import { withClusterLock } from "@/server/clusters/with-cluster-lock";
import type { FeatureParts } from "@/server/feature-parts";
import type { Handlers } from "@/server/http/api-routes";
import type { Schedule } from "@/server/schedule/schedule";

const MOST_PLANNED = 100;

export const scheduledMoveHandlers = (
  parts: FeatureParts,
): Pick<Handlers, keyof typeof scheduledMoveApi> => ({
  async listScheduledMoves({ params }) {
    const { id } = parts.clusters.require(params.id);
    parts.database.require();
    return (await readMoves(parts, { clusterId: id })).map(({ clusterId: _, ...move }) => move);
  },
  async scheduleMove({ params, body, by }) {
    const { id: clusterId, definition } = parts.clusters.require(params.id);
    if (body.at <= Date.now())
      throw problemError({ code: "input.invalid", detail: { fields: { at: "time.past" } } });
    const obstacle = moveObstacle(definition, body);
    if (obstacle) throw refusalError(obstacle);
    parts.database.require();
    const move = {
      ...body,
      id: randomUUID(),
      clusterId,
      at: new Date(body.at),
      by: by.user.name,
      state: "planned",
    };
    const { count } = await withClusterLock(parts.database, clusterId, async ({ scheduledMove }) => {
      if ((await scheduledMove.count({ where: { clusterId, state: "planned" } })) >= MOST_PLANNED)
        throw problemError({ code: "scheduled-move.too-many", params: { count: MOST_PLANNED } });
      return scheduledMove.createMany({ data: [move], skipDuplicates: true });
    });
    if (count === 0) throw problemError({ code: "scheduled-move.same-time", params: { group: body.group } });
    return { id: move.id };
  },
  async removeScheduledMove({ params }) {
    const { id: clusterId } = parts.clusters.require(params.id);
    parts.database.require();
    const { count } = await parts.database.prisma.scheduledMove.deleteMany({
      where: { clusterId, id: params.move, state: { not: "started" } },
    });
    if (count === 0) throw problemError({ code: "scheduled-move.unknown" });
    return {};
  },
});

export function moveSchedule(parts: FeatureParts): Schedule {
  const table = parts.database.prisma.scheduledMove;
  let moves: StoredMove[] = [];
  parts.clusters.addTroubles(({ cluster }) => {
    const troubled = moves.filter(({ clusterId, problem }) => clusterId === cluster.id && problem);
    // One item for each group, about its last move.
    return [...new Map(troubled.map((move) => [move.group, move])).values()].map(troubleOf);
  });
  return {
    plans: {
      kind: "moves",
      needs: "group.move",
      creators: () =>
        table.findMany({
          where: { state: "planned" },
          select: { clusterId: true, by: true },
          distinct: ["clusterId", "by"],
        }),
      drop: async (creator) => (await table.deleteMany({ where: { ...creator, state: "planned" } })).count,
      due: (now) => dueMoves(parts, now),
    },
    async follow() {
      // The scheduler reports skipped moves.
      moves = await readMoves(parts, { state: { in: ["planned", "started", "failed"] } });
      for (const move of moves) await followMove(parts, move);
    },
  };
}

const troubleOf = ({ group, node, state, at, problem }: StoredMove): Trouble => ({
  kind: "scheduled-move",
  level: "notice",
  since: state === "planned" ? null : at,
  about: { kind: "group", name: group },
  phrase: phrase(state === "planned" ? "attention.move-blocked" : "attention.move-missed", { group, node }),
  causes: problem ? [problem] : [],
  remedies: [{ do: "scheduled-moves" }],
});

export const deleteScheduledMoves: DeleteWithCluster = (tx, clusterId) =>
  tx.scheduledMove.deleteMany({ where: { clusterId } });
