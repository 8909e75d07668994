import { groupsOf } from "@/compiler/editing/cluster-objects";
import { withoutResource } from "@/compiler/editing/deletion";
import { findResource } from "@/compiler/editing/find-resource";
import { atField } from "@/compiler/field-problems";
import { databasesOf, objectsOf } from "@/features/database-replication/compiler/with-database";
import { createDatabase } from "@/features/database-replication/server/create-database";
import { waitForState } from "@/features/database-replication/server/wait-for-state";
import type { Definition } from "@/protocol/definition";
import { phrase, problemError } from "@/protocol/phrase";
import { addressOfResource } from "@/protocol/resource-claims";
import { revisionReason } from "@/protocol/revision-summary";
import { participantsOf } from "@/server/operations/engine/commander";
import type { ExecutorParts, OperationKinds } from "@/server/operations/engine/operation-kind";
import type { OperationRun } from "@/server/operations/engine/operation-run";
import { settleAll } from "@/server/operations/engine/settle-all";
import { requireNode } from "@/server/operations/executors/node-operations";
import { changeDefinition } from "@/server/operations/steps/change-definition";
import { requireMember } from "@/server/operations/steps/member-steps";

interface Target {
  clusterId: string;
  resource: string;
}

const check = ({ resource }: Target, _parts: unknown, { definition }: { definition: Definition }): void =>
  atField("resource", "resource.unknown", () => {
    if (!findResource(definition, resource)) requireMember(definition, resource);
  });

async function load({ clusterId, resource }: Target, parts: ExecutorParts) {
  const { definition } = await parts.definitions.load(clusterId);
  const database = databasesOf(definition).find(({ name }) => name === resource);
  if (!database) throw problemError({ code: "replication.no-database", params: { resource } });
  return { definition, ...database };
}

async function ask(
  run: OperationRun,
  target: Target & { node: string },
  parts: ExecutorParts,
  action: "force" | "copy" | "release-log",
): Promise<void> {
  const { definition, engine } = await load(target, parts);
  const { node } = target;
  await run.step(phrase(`step.database-${action}`, { node }), { node }, () =>
    run.task(requireNode(definition, node), "database.request", { engine, node, action }, 120),
  );
}

async function deleteDatabase(run: OperationRun, target: Target, parts: ExecutorParts): Promise<void> {
  const { definition, engine, groups, name } = await load(target, parts);
  const own = [...groups.slice(0, 2), objectsOf(groups[1] ?? name).readers];
  const removed = groupsOf(definition).filter((group) => own.includes(group.name));
  const others = [
    ...groups.slice(2),
    ...removed
      .flatMap(({ resources }) => resources)
      .filter((each) => each.name !== name && addressOfResource(each) === null)
      .map((each) => each.name),
  ];
  if (others.length > 0)
    throw problemError({ code: "replication.has-dependents", params: { names: others.join(", ") } });
  const nodes = participantsOf(definition);
  const away = nodes.find((node) => !run.isConnected(node));
  if (away) throw problemError({ code: "replication.node-away", params: { node: away.name } });
  await changeDefinition(
    run,
    parts,
    target.clusterId,
    revisionReason("revised.database-deleted", { name }),
    (before) => removed.reduce((rest, group) => withoutResource(rest, group.name), before),
    {},
    { managed: ["database"] },
  );
  await settleAll(
    nodes.map((on) =>
      run.step(phrase("step.database-release", { node: on.name }), { node: on.name }, () =>
        run.task(on, "database.request", { engine, node: on.name, action: "release" }, 600),
      ),
    ),
  );
}

export const databaseOperations: Pick<OperationKinds, Extract<keyof OperationKinds, `database.${string}`>> = {
  "database.create": { subject: ({ name }) => name, execute: createDatabase },
  "database.delete": { check, execute: deleteDatabase },
  "database.copy": { check, execute: (run, request, parts) => ask(run, request, parts, "copy") },
  "database.promote": {
    check,
    async execute(run, request, parts) {
      await ask(run, request, parts, "force");
      await waitForState(run, () => parts.stateOf(request.clusterId), request.resource, [
        "alone",
        "protected",
      ]);
    },
  },
  "database.release-log": {
    check,
    async execute(run, request, parts) {
      const { name: database } = await load(request, parts);
      const node = parts.stateOf(request.clusterId)?.databases.find(({ name }) => name === database)?.primary;
      if (!node) throw problemError({ code: "replication.no-primary", params: { database } });
      await ask(run, { ...request, node }, parts, "release-log");
    },
  },
};
