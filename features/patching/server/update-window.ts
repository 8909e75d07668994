import { randomUUID } from "node:crypto";
import { z } from "zod";
import { updateScopeSchema, updateWindowSchema } from "@/features/patching/protocol";
import { ProblemError } from "@/protocol/problem";
import type { DeleteWithCluster } from "@/server/clusters/definition-store";
import type { FeatureParts } from "@/server/feature-parts";
import type { Handlers } from "@/server/http/api-routes";

export const updateWindowHandlers = ({
  clusters,
  database,
}: Pick<FeatureParts, "clusters" | "database">): Pick<
  Handlers,
  "getUpdateWindow" | "setUpdateWindow" | "removeUpdateWindow"
> => ({
  async getUpdateWindow({ params }) {
    const { id: clusterId } = clusters.require(params.id);
    database.require();
    const row = await database.prisma.updateWindow.findUnique({ where: { clusterId } });
    if (!row) return { window: null };
    const { by, from, to } = row;
    const updates = updateScopeSchema.parse(row.updates);
    return { window: { updates, by, from: from.getTime(), to: to.getTime() } };
  },
  async setUpdateWindow({ params, body: { updates, from, to }, by }) {
    const { id: clusterId } = clusters.require(params.id);
    if (to <= from) throw refused("time.backwards");
    if (to <= Date.now()) throw refused("time.past");
    database.require();
    const window = { updates, from: new Date(from), to: new Date(to), by: by.user.name };
    const data = { ...window, operationId: randomUUID() };
    await database.prisma.updateWindow.upsert({
      where: { clusterId },
      create: { clusterId, ...data },
      update: data,
    });
    return {};
  },
  async removeUpdateWindow({ params }) {
    const { id: clusterId } = clusters.require(params.id);
    database.require();
    await database.prisma.updateWindow.deleteMany({ where: { clusterId } });
    return {};
  },
});

const scheduledSchema = z.object({ window: updateWindowSchema.pick({ from: true, to: true }) });

/** When scheduled updates ran in a period, as far as that was within their windows. */
export async function scheduledUpdateTimes(
  { prisma }: FeatureParts["database"],
  clusterId: string,
  period: { from: number; to: number },
): Promise<{ from: number; to: number }[]> {
  const runs = await prisma.operation.findMany({
    where: {
      clusterId,
      type: "cluster.update-servers",
      startedAt: { lt: new Date(period.to) },
      OR: [{ endedAt: { gt: new Date(period.from) } }, { endedAt: null }],
    },
    select: { request: true, startedAt: true, endedAt: true },
  });
  return runs.flatMap(({ request, startedAt, endedAt }) => {
    const window = scheduledSchema.safeParse(request).data?.window;
    if (!window || !startedAt) return [];
    return [{ from: startedAt.getTime(), to: Math.min(window.to, endedAt?.getTime() ?? Date.now()) }];
  });
}

export const deleteUpdateWindow: DeleteWithCluster = (tx, clusterId) =>
  tx.updateWindow.deleteMany({ where: { clusterId } });

const refused = (to: "time.backwards" | "time.past") =>
  new ProblemError({
    code: "input.invalid",
    message: "Updates cannot be scheduled for this time. Nothing was changed.",
    detail: { fields: { to } },
  });
