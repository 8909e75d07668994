import { randomBytes } from "node:crypto";
import { requireSafe } from "@/compiler/safety/check-safety";
import { objectsOf, withDatabase } from "@/features/database-replication/compiler/with-database";
import { engineNames, type Inspection, toolsFor } from "@/features/database-replication/protocol";
import {
  clientNetwork,
  replicationAddresses,
  requireCopyable,
  requireSuitableCluster,
} from "@/features/database-replication/server/database-checks";
import { awaitFirstCopies } from "@/features/database-replication/server/first-copies";
import { provideEngines } from "@/features/database-replication/server/provide-engine";
import { waitForState } from "@/features/database-replication/server/wait-for-state";
import type { Definition } from "@/protocol/definition";
import type { RequestOf } from "@/protocol/operation";
import { phrase, problemError } from "@/protocol/phrase";
import { revisionReason } from "@/protocol/revision-summary";
import { participantsOf } from "@/server/operations/engine/commander";
import type { ExecutorParts } from "@/server/operations/engine/operation-kind";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";
import { Rollback } from "@/server/operations/engine/rollback";
import { settleAll } from "@/server/operations/engine/settle-all";
import { requireNode } from "@/server/operations/executors/node-operations";
import { changeDefinition } from "@/server/operations/steps/change-definition";
import { requireFreeNames } from "@/server/operations/steps/member-steps";
import { installOn } from "@/server/operations/steps/on-all-nodes";

type Request = RequestOf<"database.create">;

/** The cluster serves the source's database first, and the standbys copy it meanwhile. */
export async function createDatabase(
  run: OperationRun,
  request: Request,
  parts: ExecutorParts,
): Promise<void> {
  const { clusterId, engine } = request;
  const { database } = objectsOf(request.name);
  const cluster = () => parts.stateOf(clusterId);
  const { definition } = await parts.definitions.load(clusterId);
  const standbys = participantsOf(definition).filter(({ name }) => name !== request.source);
  await run.once("set-up", () => setUp(run, request, parts, definition, standbys));
  await awaitFirstCopies(run, standbys, engine, database);
  await waitForState(
    run,
    cluster,
    database,
    ({ state, copies }) => state !== "unknown" && copies.some(({ canTakeOver }) => canTakeOver),
  );
  const primary = cluster()?.databases.find(({ name }) => name === database)?.primary;
  const client = participantsOf(definition).find(({ name }) => name !== primary);
  if (client) await tryAddress(run, client, request);
}

/** Only a warning: a firewall may admit the clients and not the other nodes. */
const tryAddress = (run: OperationRun, on: Participant, { engine, address }: Request) =>
  run.check(phrase("step.database-connect", { address, node: on.name }), { node: on.name }, async () => {
    const { port, answers } = await run.task(on, "database.connect", { engine, node: on.name, address });
    return answers
      ? { state: "succeeded", finding: phrase("finding.database-answers", { port }) }
      : { state: "warning", finding: phrase("finding.database-no-answer", { port, node: on.name }) };
  });

/** The source comes first: the standbys are checked against what its data needs. Returns the source's instance. */
async function inspect(
  run: OperationRun,
  request: Request,
  source: Participant,
  standbys: readonly Participant[],
): Promise<string | undefined> {
  const { engine } = request;
  const found = new Map<string, Inspection>();
  const inspectOn = (on: Participant, input: Pick<Inspection, "instance" | "needs">) =>
    run.step(
      phrase("step.inspect-database", { engine: engineNames[engine], node: on.name }),
      { node: on.name },
      async () => {
        const inspection = await run.task(on, "database.inspect", { engine, node: on.name, ...input }, 1800);
        found.set(on.name, inspection);
        return inspection;
      },
    );
  const {
    instance,
    needs = [],
    version,
    port = 0,
    folder = "",
    contents,
  } = await inspectOn(source, { instance: request.instance });
  await run.check(phrase("step.database-source"), { node: source.name }, async () => ({
    state: "succeeded",
    finding: phrase("finding.database-found", {
      version: instance ?? version,
      port,
      folder,
      contents: contents.join(", ") || "–",
    }),
  }));
  await settleAll(standbys.map((on) => inspectOn(on, { instance, needs })));
  requireCopyable(found, source.name, request.setAside);
  return instance;
}

/** Checks everything first, and rolls the nodes back if a later step fails. */
async function setUp(
  run: OperationRun,
  request: Request,
  parts: ExecutorParts,
  definition: Definition,
  standbys: readonly Participant[],
): Promise<void> {
  const { clusterId, name, engine } = request;
  requireFreeNames(definition, [name, ...Object.values(objectsOf(name))]);
  const source = requireNode(definition, request.source);
  requireSuitableCluster(definition, engine);
  const nodes = replicationAddresses(definition, request.network);
  const addresses = [request.address, ...(request.readAddress ? [request.readAddress] : [])];
  const { subnet, interfaces } = clientNetwork(definition, addresses);
  requireSafe(definition, withDatabase(definition, request, subnet), parts.around(definition));
  const all = [source, ...standbys];
  const away = all.find((node) => parts.stateOf(clusterId)?.nodes[node.name]?.state !== "up");
  if (away) throw problemError({ code: "replication.node-away", params: { node: away.name } });

  const adapter = interfaces.find(({ node }) => node === source.name)?.adapter;
  for (const address of addresses)
    if (adapter && (await run.task(source, "address.check", { address, adapter })).taken)
      throw problemError({ code: "replication.address-taken", params: { address } });
  const hasInstalled = request.install && (await provideEngines(run, request, source, standbys));
  const instance = await inspect(run, request, source, standbys);
  run.mayEnd({ leaves: hasInstalled ? "cancelled.database-installed" : "cancelled.looked" });
  await installOn(run, all, [...toolsFor(engine)]);

  const settings = {
    engine,
    nodes,
    instance,
    source: source.name,
    clients: subnet,
    admitsClients: request.admitClients ?? false,
    password: randomBytes(16).toString("hex"),
  };
  const rollback = new Rollback();
  try {
    let certificate: string | undefined;
    for (const on of all) {
      const node = on.name;
      run.mayEnd({ leaves: "cancelled.rolled-back" });
      rollback.add(() => run.task(on, "database.request", { engine, node, action: "undo" }, 1800));
      const prepared = await run.step(phrase("step.prepare-database", { node }), { node }, () =>
        run.task(on, "database.prepare", { ...settings, node, certificate }, 1800),
      );
      certificate ??= prepared.certificate;
    }
    await run.task(source, "database.request", { engine, node: source.name, action: "hand-over" }, 1800);
    await run.complete(() =>
      changeDefinition(
        run,
        parts,
        clusterId,
        revisionReason("revised.database-created", { name }),
        (before) => withDatabase(before, request, subnet),
        {},
        { managed: ["database"] },
      ),
    );
  } catch (thrown) {
    throw await rollback.after(thrown);
  }
}
