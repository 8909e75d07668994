import { timePackages } from "@/features/cluster-time/protocol";
import { chronySettings, timeDiffers } from "@/features/cluster-time/server/chrony-settings";
import { settingsDigest } from "@/features/cluster-time/server/clock-state";
import type { Definition } from "@/protocol/definition";
import { phrase, problemError } from "@/protocol/phrase";
import type { Phrase } from "@/protocol/problem";
import { connectedNodes, participantsOf } from "@/server/operations/engine/commander";
import type { Finding, OperationRun, Participant } from "@/server/operations/engine/operation-run";
import { settleAll } from "@/server/operations/engine/settle-all";
import { installOnServer } from "@/server/operations/steps/install-on-server";

/** How long a node may take to follow a source: chrony asks it four times, two seconds apart. */
const SECONDS = 20;

/**
 * Applies the time settings of `wanted` on all nodes where they differ from `before`. All nodes change at the same time, so
 * that none follows a source that another node is about to leave. Returns the undo.
 * @throws ProblemError `time.agents-missing` | `time.other-service` | what a task throws
 */
export async function applyTime(
  run: OperationRun,
  before: Definition,
  wanted: Definition,
): Promise<() => Promise<void>> {
  const concerned = participantsOf(wanted).filter(({ name }) => timeDiffers(before, wanted, name));
  if (concerned.length === 0) return async () => {};
  requireThere(concerned.filter((node) => !run.isConnected(node)));
  if (wanted.time) await settleAll(concerned.map((node) => prepare(run, node)));
  const putBack = async () => {
    await setAll(run, before, concerned, phrase("section.undo"));
  };
  try {
    await setAll(run, wanted, concerned, phrase("section.time"));
  } catch (thrown) {
    await putBack().catch(() => {
      // The first error is reported; each node's step shows whether its undo succeeded.
    });
    throw thrown;
  }
  return putBack;
}

/** The same after a node has left, on connected nodes only: a silent source in the settings of the others does no harm. */
export async function applyTimeWhereConnected(
  run: OperationRun,
  before: Definition,
  wanted: Definition,
): Promise<void> {
  const there = participantsOf(wanted).filter(
    (node) => timeDiffers(before, wanted, node.name) && run.isConnected(node),
  );
  // Errors are shown at their step.
  await setAll(run, wanted, there, phrase("section.time")).catch(() => {});
}

/** Restores the configured settings on connected nodes that report others. */
export async function restoreTime(run: OperationRun, definition: Definition): Promise<void> {
  const there = connectedNodes(run, definition);
  const found = await Promise.all(
    there.map(async (node) => ({ node, ...(await run.task(node, "host.report", {}, 15)) })),
  );
  const other = found
    .filter(({ node, time }) => time && time.settings !== settingsDigest(definition, node.name))
    .map(({ node }) => node);
  if (definition.time) await settleAll(other.map((node) => prepare(run, node)));
  await setAll(run, definition, other, phrase("section.time"));
}

/** Installs chrony, unless an administrator chose another time service for this server. */
async function prepare(run: OperationRun, node: Participant): Promise<void> {
  const about = { node: node.name, section: phrase("section.time") };
  await run.step(phrase("step.time-check", { node: node.name }), about, async () => {
    const { time } = await run.task(node, "host.report", {}, 15);
    const service = time?.service ?? null;
    // systemd-timesyncd is the default of the system: chrony's package replaces it.
    if (service !== null && service !== "chrony" && service !== "systemd-timesyncd")
      throw otherService(node.name, service);
  });
  await run.step(phrase("step.install-packages", { node: node.name }), about, () =>
    installOnServer(run, node, timePackages),
  );
}

const setAll = (run: OperationRun, definition: Definition, nodes: Participant[], section: Phrase) =>
  settleAll(nodes.map((node) => setOn(run, definition, node, section)));

async function setOn(
  run: OperationRun,
  definition: Definition,
  node: Participant,
  section: Phrase,
): Promise<void> {
  const about = { node: node.name, section };
  const settings = chronySettings(definition, node.name);
  if (settings === null) {
    await keepOwnTime(run, node, section);
    return;
  }
  const wanted = definition.time?.sources ?? [];
  const { source, stratum } = await run.step(phrase("step.time-keep", { node: node.name }), about, () =>
    run.task(node, "time.keep", { settings, wanted, seconds: SECONDS }, SECONDS + 60),
  );
  await run.check(phrase("step.time-follows", { node: node.name }), about, async () =>
    follows(definition, source, stratum),
  );
}

/** Restores the server's own time settings. */
const keepOwnTime = (run: OperationRun, node: Participant, section: Phrase) =>
  run.step(phrase("step.time-own", { node: node.name }), { node: node.name, section }, () =>
    run.task(node, "time.keep-own", {}),
  );

function follows({ time, networks }: Definition, source: string | null, stratum: number): Finding {
  const owner = networks
    .flatMap(({ interfaces }) => interfaces)
    .find(({ address }) => address === source)?.node;
  const params = { source: owner ?? source ?? "", stratum };
  const found = source === null ? phrase("time.follows-itself") : phrase("time.follows", params);
  if (!time || time.sources.length === 0 || (source !== null && time.sources.includes(source)))
    return { state: "succeeded", finding: found };
  return {
    state: "warning",
    finding: found,
    why: phrase("time.source-silent.why", { sources: time.sources.join(", ") }),
    remedy: phrase("time.source-silent.remedy"),
  };
}

function requireThere(away: Participant[]): void {
  if (away.length === 0) return;
  const nodes = away.map(({ name }) => name).join(", ");
  throw problemError({ code: "time.agents-missing", params: { nodes } });
}

const otherService = (node: string, service: string) =>
  problemError({ code: "time.other-service", params: { node, service }, detail: { node } });
