import { outrankAbsentNodes, readCib as queryCib } from "@/agent/pacemaker/cib";
import { askCrmMon } from "@/agent/pacemaker/live";
import { runCommand } from "@/agent/run-command";
import { type Executor, waitUntil } from "@/agent/tasks/task-context";
import { readCib } from "@/compiler/cib-model/read";
import { writeXml } from "@/compiler/xml-document/write-xml";
import { drbdadm } from "@/features/storage/replicated-disks/agent/drbdadm";
import {
  fenceConstraint,
  fenceConstraintId,
  fenceConstraintOf,
} from "@/features/storage/replicated-disks/compiler/fence-constraint";
import { FENCE_PEER_FILE } from "@/features/storage/replicated-disks/compiler/fence-peer";
import { drbdClonesIn } from "@/features/storage/replicated-disks/model/drbd-clones";
import { isInstanceOf } from "@/protocol/clone-instance";
import { problemError } from "@/protocol/phrase";

async function readDisk(drbd: string) {
  const { configuration } = readCib(await queryCib());
  const found = drbdClonesIn(configuration).find((each) => each.drbd === drbd);
  if (!found) throw problemError({ code: "disk.not-replicated", params: { disk: drbd } });
  return { ...found, constraint: fenceConstraintOf(configuration.constraints ?? [], drbd) };
}

const cibadmin = (action: string[], xml: string) =>
  runCommand("cibadmin", [...action, "--xml-pipe"], { input: xml, timeoutMs: 30_000 });

const allowOnly: Executor<"drbd.allow-only"> = async ({ drbd, node, outranks }) => {
  const { clone, constraint } = await readDisk(drbd);
  const { stdout: handlers } = await drbdadm(["dump", drbd]);
  const saysPromoted = handlers.includes(FENCE_PEER_FILE) || handlers.includes("Promoted");
  const role = constraint?.role ?? (saysPromoted ? "Promoted" : "Master");
  if (outranks) await outrankAbsentNodes();
  // DRBD 9's handler gives its expressions other ids, so a modification would add to them.
  await cibadmin(
    [...(constraint ? ["--replace"] : ["--modify", "--allow-create"]), "--scope", "constraints"],
    writeXml(fenceConstraint(drbd, clone, node, role)),
  );
  return { before: constraint?.allowed ?? null, endsWithResync: handlers.includes("crm-unfence-peer") };
};

const allowAll: Executor<"drbd.allow-all"> = async ({ drbd }) => {
  const id = fenceConstraintId(drbd, (await readDisk(drbd)).clone);
  await cibadmin(["--delete"], writeXml({ name: "rsc_location", attributes: [["id", id]], content: [] }));
  return {};
};

const waitUnused: Executor<"drbd.wait-unused"> = async ({ drbd, seconds }, context) => {
  const { primitive } = await readDisk(drbd);
  await waitUntil(
    context,
    seconds,
    async () =>
      !(await askCrmMon()).resources.some(
        ({ name, role }) => isInstanceOf(name, primitive) && /^(promot|demot)/.test(role),
      ),
    () => problemError({ code: "disk.still-in-use", params: { drbd, seconds } }),
  );
  return {};
};

/** Executors of the tasks that decide where Pacemaker may use a disk. */
export const barExecutors = {
  "drbd.allow-only": allowOnly,
  "drbd.allow-all": allowAll,
  "drbd.wait-unused": waitUnused,
} as const;
