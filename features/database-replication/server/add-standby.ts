import { groupsOf } from "@/compiler/editing/cluster-objects";
import { possibleOwnersOf } from "@/compiler/editing/possible-owners";
import { replicationNetworkOf } from "@/features/database-replication/compiler/replication-network";
import {
  type DatabaseSource,
  engineNames,
  enginePackages,
  hasRoomForCopy,
  toolsFor,
} from "@/features/database-replication/protocol";
import { awaitFirstCopies } from "@/features/database-replication/server/first-copies";
import { loadDatabase } from "@/features/database-replication/server/load-database";
import { provideStandby } from "@/features/database-replication/server/provide-engine";
import { becomes } from "@/features/database-replication/server/wait-for-state";
import type { Definition } from "@/protocol/definition";
import type { InstallablePackage } from "@/protocol/host-report";
import type { RequestOf } from "@/protocol/operation";
import { phrase, problemError } from "@/protocol/phrase";
import { toProblem } from "@/protocol/problem";
import { nodeAddressesOf } from "@/server/applications/follow-task";
import { requireActing } from "@/server/operations/checks/require-acting";
import type { ExecutorParts } from "@/server/operations/engine/operation-kind";
import type { OperationRun } from "@/server/operations/engine/operation-run";
import { requireNode } from "@/server/operations/executors/node-operations";
import { installOnServer } from "@/server/operations/steps/install-on-server";

/** For catching up after the copy, which goes on without the operation. */
const WATCHED_SECONDS = 45;

export async function addStandby(
  run: OperationRun,
  request: RequestOf<"database.add-standby">,
  parts: ExecutorParts,
): Promise<void> {
  const { definition, engine, name: database } = await loadDatabase(request, parts);
  const on = requireNode(definition, request.node);
  const about = { node: on.name };
  await run.once("enrolment", () => enrolStandby(run, request, parts));
  await awaitFirstCopies(run, [on], engine, database);
  await run.check(phrase("step.wait-database", { database }), about, async () => {
    const isReady = await becomes(
      () => parts.stateOf(request.clusterId),
      database,
      WATCHED_SECONDS,
      ({ copies }) => copies.some(({ node, canTakeOver }) => node === on.name && canTakeOver),
    );
    return isReady
      ? { state: "succeeded", finding: phrase("finding.database-copied", about) }
      : { state: "warning", finding: phrase("finding.database-copying", about) };
  });
}

/** Gives a node the settings of the replication. Its resource agent then takes the copy, and the primary is not restarted. */
async function enrolStandby(
  run: OperationRun,
  request: RequestOf<"database.add-standby">,
  parts: ExecutorParts,
): Promise<void> {
  const { definition, engine, name: database, groups } = await loadDatabase(request, parts);
  const on = requireNode(definition, request.node);
  const about = { node: on.name };
  const cluster = () => parts.stateOf(request.clusterId);
  for (const clone of groupsOf(definition).filter(({ name }) => name === groups[0]))
    requireActing(definition, clone);
  if (!run.isConnected(on) || cluster()?.nodes[on.name]?.state !== "up")
    throw problemError({ code: "replication.standby-away", params: about });
  if ([groups[0] ?? database, database].some((id) => !possibleOwnersOf(definition, id).includes(on.name)))
    throw problemError({ code: "replication.not-owner", params: { ...about, database } });
  const state = cluster()?.databases.find(({ name }) => name === database);
  if (!state?.primary) throw problemError({ code: "replication.no-primary", params: { database } });
  if (state.copies.some(({ node, record }) => node === on.name && record))
    throw problemError({ code: "replication.has-copy", params: { ...about, engine: engineNames[engine] } });
  if (!hasRoomForCopy(state)) throw problemError({ code: "replication.two-copies", params: { database } });

  const { primary } = state;
  const source = await run.task(
    requireNode(definition, primary),
    "database.describe",
    {
      engine,
      node: primary,
    },
    600,
  );
  const input = { engine, ...about, ...placeOf(definition, on.name, source), source };
  const enrol = () => run.task(on, "database.enrol", input, 600);
  const install = (name: InstallablePackage) =>
    run.step(phrase("step.install-database", { ...about, engine: name }), about, () =>
      installOnServer(run, on, [name]),
    );
  await provideStandby(run, on, { engine, primary }, source);
  for (const tool of toolsFor(engine)) await install(tool);
  await run.step(phrase("step.prepare-database", about), about, () =>
    enrol().catch(async (thrown) => {
      if (source.platform || toProblem(thrown).code !== "replication.not-installed") throw thrown;
      await install(enginePackages[engine]);
      await enrol();
    }),
  );
  // An older resource agent fails on a node without a copy, and Pacemaker does not try again by itself.
  if (cluster()?.resources[database]?.failCounts.some(({ node }) => node === on.name))
    await run.step(phrase("step.clean", { resource: database }), about, () =>
      run.task(on, "failures.clean", { resource: database, node: on.name }),
    );
}

function placeOf(
  definition: Definition,
  node: string,
  { members }: DatabaseSource,
): { network: string; address: string } {
  const nodes = nodeAddressesOf(definition);
  const stored = Object.fromEntries(Object.entries(members).map(([name, [address]]) => [name, address]));
  const network = replicationNetworkOf({ nodes: stored }, nodes);
  if (network === null) throw problemError({ code: "replication.network-gone" });
  const address = nodes.find(({ name }) => name === node)?.addresses[network];
  if (!address) throw problemError({ code: "replication.no-address", params: { node, network } });
  return { network, address };
}
