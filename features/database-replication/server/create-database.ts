import { randomBytes } from "node:crypto";
import { requireSafe } from "@/compiler/safety/check-safety";
import { objectsOf, withDatabase } from "@/features/database-replication/compiler/with-database";
import { engineNames, type Inspection } from "@/features/database-replication/protocol";
import {
  clientNetwork,
  replicationAddresses,
  requireCopyable,
  requireSuitableCluster,
} from "@/features/database-replication/server/database-checks";
import { waitForState } from "@/features/database-replication/server/wait-for-state";
import type { RequestOf } from "@/protocol/operation";
import { phrase, problemError } from "@/protocol/phrase";
import { revisionReason } from "@/protocol/revision-summary";
import { participantsOf } from "@/server/operations/engine/commander";
import type { ExecutorParts } from "@/server/operations/engine/operation-kind";
import type { OperationRun } from "@/server/operations/engine/operation-run";
import { Rollback } from "@/server/operations/engine/rollback";
import { settleAll } from "@/server/operations/engine/settle-all";
import { requireNode } from "@/server/operations/executors/node-operations";
import { changeDefinition } from "@/server/operations/steps/change-definition";
import { requireFreeNames } from "@/server/operations/steps/member-steps";

/** Checks everything first, and rolls the nodes back if a later step fails. */
export async function createDatabase(
  run: OperationRun,
  request: RequestOf<"database.create">,
  parts: ExecutorParts,
): Promise<void> {
  const { clusterId, name, engine } = request;
  const { definition } = await parts.definitions.load(clusterId);
  const objects = objectsOf(name);
  requireFreeNames(definition, [name, ...Object.values(objects)]);
  const source = requireNode(definition, request.source);
  requireSuitableCluster(definition, engine);
  const nodes = replicationAddresses(definition, request.network);
  const addresses = [request.address, ...(request.readAddress ? [request.readAddress] : [])];
  const { subnet, interfaces } = clientNetwork(definition, addresses);
  requireSafe(definition, withDatabase(definition, request, subnet), parts.around(definition));
  const all = [source, ...participantsOf(definition).filter((node) => node.name !== source.name)];
  const away = all.find((node) => parts.stateOf(clusterId)?.nodes[node.name]?.state !== "up");
  if (away) throw problemError({ code: "replication.node-away", params: { node: away.name } });

  const found = new Map<string, Inspection>();
  await settleAll(
    all.map((on) =>
      run.step(
        phrase("step.inspect-database", { engine: engineNames[engine], node: on.name }),
        { node: on.name },
        async () => {
          found.set(on.name, await run.task(on, "database.inspect", { engine, node: on.name }, 600));
        },
      ),
    ),
  );
  requireCopyable(found, source.name, request.setAside);
  const adapter = interfaces.find(({ node }) => node === source.name)?.adapter;
  for (const address of addresses)
    if (adapter && (await run.task(source, "address.check", { address, adapter })).taken)
      throw problemError({ code: "replication.address-taken", params: { address } });

  const settings = {
    engine,
    nodes,
    source: source.name,
    clients: subnet,
    password: randomBytes(16).toString("hex"),
  };
  const rollback = new Rollback();
  try {
    for (const on of all) {
      const node = on.name;
      rollback.add(() => run.task(on, "database.request", { engine, node, action: "undo" }, 600));
      await run.step(
        phrase(on === source ? "step.prepare-database" : "step.copy-database", { node }),
        { node },
        () => run.task(on, "database.prepare", { ...settings, node }, 1800),
      );
    }
    await run.task(source, "database.request", { engine, node: source.name, action: "hand-over" }, 150);
    await changeDefinition(
      run,
      parts,
      clusterId,
      revisionReason("revised.database-created", { name }),
      (before) => withDatabase(before, request, subnet),
      {},
      { managed: ["database"] },
    );
  } catch (thrown) {
    throw await rollback.after(thrown);
  }
  await waitForState(run, () => parts.stateOf(clusterId), objects.database, ["protected"]);
}
