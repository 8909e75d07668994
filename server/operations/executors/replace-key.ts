import { createHash, randomBytes } from "node:crypto";
import { compile } from "@/compiler/compile";
import { engineNameOf } from "@/compiler/corosync-conf/engine-name";
import type { RequestOf } from "@/protocol/operation";
import { phrase, problemError } from "@/protocol/phrase";
import { type Phrase, toProblem } from "@/protocol/problem";
import { requireNoDrift } from "@/server/operations/checks/require-no-drift";
import { requireConfWritable } from "@/server/operations/checks/require-supported";
import { type ClusterParts, commander, participantsOf } from "@/server/operations/engine/commander";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";
import { Rollback } from "@/server/operations/engine/rollback";
import { settleAll } from "@/server/operations/engine/settle-all";
import { authkeyOf } from "@/server/operations/steps/authkey-of";
import { requireAgents } from "@/server/operations/steps/change-links";

/** Corosync takes keys of 128 to 4096 bytes; corosync-keygen makes one of 256. */
const KEY_BYTES = 256;

/**
 * cluster.replace-key: a new key on every node, which all take at one reload. A node that is away would be shut out, so
 * all must be there. When it is not wholly done, all have the old one again, unless a node is lost that has the new one.
 */
export async function replaceKey(
  run: OperationRun,
  request: Pick<RequestOf<"cluster.replace-key">, "clusterId">,
  parts: ClusterParts,
): Promise<void> {
  const stored = await parts.definitions.load(request.clusterId);
  const { definition } = stored;
  requireConfWritable(parts.stateOf(stored.clusterId));
  const nodes = participantsOf(definition);
  requireAgents(nodes.filter((node) => !run.isConnected(node)));
  const on = await commander(run, parts, stored);
  await requireNoDrift(run, stored, on);
  await waitTogether(run, on, nodes, 5);
  const old = await authkeyOf(run, definition, on);
  if (old === null) throw notEncrypted(definition.name);
  const { corosyncConf } = compile(definition, "masked");
  const clusterName = engineNameOf(definition);
  const undo = phrase("section.undo");
  const write = (authkey: string, section?: Phrase) =>
    settleAll(
      nodes.map((node) =>
        run.step(phrase("step.write-key", { node: node.name }), { node: node.name, section }, () =>
          run.task(node, "cluster.write-configuration", {
            clusterName,
            corosyncConf,
            authkey,
            replaces: clusterName,
          }),
        ),
      ),
    );
  const take = (through: Participant, section?: Phrase) =>
    run.step(phrase("step.take-key"), { node: through.name, section }, () =>
      run.task(through, "cluster.reload-corosync", {}),
    );
  const key = randomBytes(KEY_BYTES);
  let isWritten = false;
  try {
    await write(key.toString("base64"));
    isWritten = true;
    await take(on);
    await waitTogether(run, on, nodes, 20);
    await requireSame(run, nodes, createHash("sha256").update(key).digest("hex"));
  } catch (thrown) {
    const away = nodes.filter((node) => !run.isConnected(node));
    const there = nodes.find((node) => run.isConnected(node));
    // A lost node has the new key and cannot get the old one back: it would be shut out at its next start.
    if (isWritten && away.length > 0) {
      if (there) await take(there).catch(() => {});
      throw newKeyStays(away, thrown);
    }
    const rollback = new Rollback();
    rollback.add(async () => {
      await write(old, undo);
      await take(on, undo);
    });
    throw await rollback.after(thrown);
  }
}

const notEncrypted = (cluster: string) =>
  problemError({ code: "cluster.not-encrypted", params: { cluster } });

const newKeyStays = (away: Participant[], thrown: unknown) =>
  problemError(
    {
      code: "key.not-confirmed",
      params: { nodes: away.map(({ name }) => name).join(", "), failed: toProblem(thrown).message },
    },
    { cause: thrown },
  );

const waitTogether = (run: OperationRun, on: Participant, nodes: Participant[], seconds: number) =>
  run.step(phrase("step.wait-online"), {}, () =>
    run.task(on, "cluster.wait-online", { nodes: nodes.map(({ name }) => name), seconds }, seconds + 10),
  );

/** Each node has the key that was made, by its own word. */
async function requireSame(run: OperationRun, nodes: Participant[], fingerprint: string): Promise<void> {
  await settleAll(
    nodes.map(async (node) => {
      const { keyFingerprint } = await run.task(node, "cluster.read-protection", {});
      if (keyFingerprint === fingerprint) return;
      throw problemError({ code: "key.differs", params: { node: node.name } });
    }),
  );
}
