import { diskWitnessDevice } from "@/features/disk-witness/compiler/disk-witness-device";
import { type DiskHeader, type DiskWitness, diskWitnessPackages } from "@/features/disk-witness/protocol";
import type { Definition } from "@/protocol/definition";
import { pathOfDisk } from "@/protocol/disk-names";
import { phrase, problemError } from "@/protocol/phrase";
import { toProblem } from "@/protocol/problem";
import { participantsOf } from "@/server/operations/engine/commander";
import type { Command } from "@/server/operations/engine/node-settings";
import type { Finding, OperationRun, Participant } from "@/server/operations/engine/operation-run";
import { isLeftInMaintenance, Rollback } from "@/server/operations/engine/rollback";
import { settleAll } from "@/server/operations/engine/settle-all";
import { installOnServer } from "@/server/operations/steps/install-on-server";
import { requireRestartable, restartEngines } from "@/server/operations/steps/restart-engines";

/** How long SBD may take to start after Corosync: it waits for msgwait first, at most 40 s. */
const SECONDS = 60;

const differs = (one: Definition, other: Definition) =>
  JSON.stringify(one.diskWitness) !== JSON.stringify(other.diskWitness);

/**
 * Sets up the disk witness before the CIB changes. SBD must run on every node, and the fence agent must find every node on
 * the disk, before the disk is used for fencing: a message to a node that does not read it would count as fenced.
 * Returns the undo.
 * @throws ProblemError `disk-witness.*` | the errors of {@link restartEngines}
 */
export async function takeDisk(
  run: OperationRun,
  before: Definition,
  wanted: Definition,
  { on, secrets }: Command,
): Promise<() => Promise<void>> {
  const { diskWitness } = wanted;
  if (!diskWitness || !differs(before, wanted)) return async () => {};
  requireDiskCanChange(run, before, wanted);
  const nodes = participantsOf(before);
  const section = phrase("section.disk-witness");
  for (const node of nodes) await requireReady(run, node, diskWitness);
  await settleAll(
    nodes.map((node) =>
      run.step(phrase("step.install-packages", { node: node.name }), { node: node.name, section }, () =>
        installOnServer(run, node, diskWitnessPackages),
      ),
    ),
  );
  const header = await prepare(run, on, nodes, diskWitness);
  let configured = false;
  let restarted = false;
  const undo = phrase("section.undo");
  // Cleared last and only if all else succeeded: a node with SBD enabled does not start without the header.
  const putBack = async () => {
    if (configured) await leave(run, nodes, undo);
    if (restarted) await restartEngines(run, before, secrets, on, undo);
    await clear(run, on, diskWitness, header, undo);
  };
  try {
    await settleAll(nodes.map((node) => sameDisk(run, node, diskWitness, header)));
    configured = true;
    await settleAll(
      nodes.map((node) =>
        run.step(phrase("step.disk-configure", { node: node.name }), { node: node.name, section }, () =>
          run.task(node, "disk-witness.configure", diskWitness),
        ),
      ),
    );
    restarted = true;
    await restartEngines(run, before, secrets, on, section);
    await settleAll(
      nodes.map((node) =>
        run.step(phrase("step.disk-wait", { node: node.name }), { node: node.name, section }, () =>
          run.task(node, "disk-witness.wait", { disk: diskWitness.disk, seconds: SECONDS }, SECONDS + 10),
        ),
      ),
    );
    await settleAll(nodes.flatMap((node) => nodes.map((target) => findsOn(run, wanted, node, target))));
  } catch (thrown) {
    const rollback = new Rollback();
    // Engines that wait in maintenance for a node must not be restarted again.
    rollback.add(isLeftInMaintenance(thrown) ? () => leave(run, nodes, undo) : putBack);
    throw await rollback.after(thrown);
  }
  return putBack;
}

/** Checks before a disk witness is set up or removed, while nothing has changed yet. */
export function requireDiskCanChange(run: OperationRun, before: Definition, wanted: Definition): void {
  if (!differs(before, wanted)) return;
  if (before.diskWitness && wanted.diskWitness) throw oneAtATime(before.name);
  requireRestartable(before);
  requireThere(run, participantsOf(before));
}

/**
 * Stops SBD on every node and clears the disk, after the CIB has lost its fence device.
 * @throws ProblemError `disk-witness.not-stopped`: the change is stored, so the rest must be done by hand
 */
export async function leaveDisk(
  run: OperationRun,
  before: Definition,
  wanted: Definition,
  { on, secrets }: Command,
): Promise<void> {
  const { diskWitness } = before;
  if (!diskWitness || !differs(before, wanted)) return;
  const section = phrase("section.disk-witness");
  const nodes = participantsOf(wanted);
  const header = await readHeader(run, on, diskWitness);
  try {
    await leave(run, nodes, section);
    await restartEngines(run, wanted, secrets, on, section);
    await settleAll(
      nodes.map((node) =>
        run.step(phrase("step.disk-ended", { node: node.name }), { node: node.name, section }, () =>
          run.task(node, "disk-witness.wait", { disk: null, seconds: SECONDS }, SECONDS + 10),
        ),
      ),
    );
  } catch (thrown) {
    throw isLeftInMaintenance(thrown) ? thrown : notStopped(thrown, diskWitness);
  }
  await clear(run, on, diskWitness, header, section);
}

/** Configures SBD on the new server of a node, before Corosync starts there for the first time. */
export async function configureServer(
  run: OperationRun,
  server: Participant,
  { diskWitness }: Definition,
): Promise<void> {
  if (!diskWitness) return;
  await installOnServer(run, server, diskWitnessPackages);
  await run.task(server, "disk-witness.configure", diskWitness, 60);
}

/** Reads the disk's header before a cluster is destroyed. Returns a function that clears the disk afterwards. */
export async function emptyingDisk(
  run: OperationRun,
  { diskWitness }: Definition,
  [on]: Participant[],
): Promise<() => Promise<void>> {
  if (!diskWitness || !on) return async () => {};
  const header = await readHeader(run, on, diskWitness);
  return () => clear(run, on, diskWitness, header, phrase("section.clean-up"));
}

/** Writes SBD's header. If the answer is lost, the header may be there all the same, and would refuse the next attempt. */
const prepare = async (run: OperationRun, on: Participant, nodes: Participant[], wanted: DiskWitness) => {
  const about = { node: on.name, section: phrase("section.disk-witness") };
  try {
    return await run.step(phrase("step.disk-prepare", { disk: wanted.disk }), about, () =>
      run.task(on, "disk-witness.prepare", wanted),
    );
  } catch (thrown) {
    const { code } = toProblem(thrown);
    // The agent's other refusals mean that it wrote nothing, and that the header belongs to somebody else.
    if (code.startsWith("disk-witness.") && code !== "disk-witness.unreadable") throw thrown;
    const headers = await Promise.all(nodes.map((node) => readHeader(run, node, wanted)));
    if (headers.some((header) => header !== null)) await clear(run, on, wanted, null, phrase("section.undo"));
    throw thrown;
  }
};

/** null: no header, or the disk cannot be read. Neither prevents the removal. */
const readHeader = async (run: OperationRun, on: Participant, { disk }: DiskWitness) =>
  (await run.task(on, "disk-witness.read", { disk }).catch(() => ({ header: null }))).header;

const leave = (run: OperationRun, nodes: Participant[], section: ReturnType<typeof phrase>) =>
  settleAll(
    nodes.map((node) =>
      run.step(phrase("step.disk-leave", { node: node.name }), { node: node.name, section }, () =>
        run.task(node, "disk-witness.leave", {}),
      ),
    ),
  );

/** If the disk cannot be cleared, the change is kept and the step shows a warning with the command to run. */
const clear = (
  run: OperationRun,
  on: Participant,
  { disk }: DiskWitness,
  header: DiskHeader | null,
  section: ReturnType<typeof phrase>,
) =>
  run.check(phrase("step.disk-clear", { disk }), { node: on.name, section }, async () => {
    const { cleared } = header
      ? await run
          .task(on, "disk-witness.clear", { disk, uuid: header.uuid })
          .catch(() => ({ cleared: false }))
      : { cleared: false };
    if (cleared) return { state: "succeeded", finding: null };
    return {
      state: "warning",
      finding: phrase("disk-witness.not-cleared", { disk }),
      why: phrase("disk-witness.not-cleared.why"),
      remedy: phrase("disk-witness.not-cleared.remedy", { path: pathOfDisk(disk) }),
    };
  });

/** Checks watchdog and disk on a node. A software watchdog is reported as a warning. */
async function requireReady(run: OperationRun, node: Participant, { disk }: DiskWitness): Promise<void> {
  const about = { node: node.name, section: phrase("section.disk-witness") };
  const { watchdog } = await run.step(phrase("step.disk-check", { node: node.name }), about, () =>
    run.task(node, "disk-witness.check", { disk }),
  );
  await run.check(phrase("step.disk-watchdog", { node: node.name }), about, async (): Promise<Finding> => {
    const finding = phrase("disk-witness.watchdog", { identity: watchdog.identity || watchdog.device });
    if (!watchdog.software) return { state: "succeeded", finding };
    return {
      state: "warning",
      finding,
      why: phrase("disk-witness.softdog.why"),
      remedy: phrase("disk-witness.softdog.remedy"),
    };
  });
}

/** Different disks of virtual machines may have the same name on every server. */
const sameDisk = (run: OperationRun, node: Participant, { disk }: DiskWitness, wanted: DiskHeader) =>
  run.step(
    phrase("step.disk-same", { node: node.name }),
    { node: node.name, section: phrase("section.disk-witness") },
    async () => {
      const { header } = await run.task(node, "disk-witness.read", { disk });
      if (header?.uuid !== wanted.uuid) throw anotherDisk(node.name, disk);
    },
  );

/** Asks the fence agent on one node about another node. */
async function findsOn(run: OperationRun, wanted: Definition, node: Participant, target: Participant) {
  const type = diskWitnessDevice(wanted)?.type;
  if (!wanted.diskWitness || !type || node.name === target.name) return;
  const devices = pathOfDisk(wanted.diskWitness.disk);
  const params = { device: type, node: node.name, plug: target.name };
  await run.step(
    phrase("step.fence-check", params),
    { node: node.name, section: phrase("section.disk-witness") },
    async () => {
      const { power } = await run.task(node, "fence-device.check", {
        type,
        parameters: { devices },
        secretParameters: {},
        plug: target.name,
      });
      if (power !== "on") throw notOnDisk(target.name);
    },
  );
}

function requireThere(run: OperationRun, nodes: Participant[]): void {
  const away = nodes.filter((node) => !run.isConnected(node)).map(({ name }) => name);
  if (away.length === 0) return;
  throw problemError({ code: "disk-witness.agents-missing", params: { nodes: away.join(", ") } });
}

const oneAtATime = (cluster: string) =>
  problemError({ code: "disk-witness.one-at-a-time", params: { cluster } });

const notStopped = (thrown: unknown, { disk }: DiskWitness) => {
  const params = { failed: toProblem(thrown).message, path: pathOfDisk(disk) };
  return problemError({ code: "disk-witness.not-stopped", params }, { cause: thrown });
};

const anotherDisk = (node: string, disk: string) =>
  problemError({ code: "disk-witness.another-disk", params: { node, disk } });

const notOnDisk = (node: string) => problemError({ code: "disk-witness.not-on-disk", params: { node } });
