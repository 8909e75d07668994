import { randomBytes } from "node:crypto";
import { ipsecPackages } from "@/features/storage/replicated-disks/protocol-new-disk";
import type { InspectedCopy } from "@/features/storage/replicated-disks/server/inspect-copies";
import { phrase, problemError } from "@/protocol/phrase";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";
import { Rollback } from "@/server/operations/engine/rollback";
import { settleAll } from "@/server/operations/engine/settle-all";
import { installOn } from "@/server/operations/steps/on-all-nodes";

/** Only the nodes keep it. The console never reads it back: it makes a new one. */
export const newSecret = (): string => randomBytes(24).toString("hex");

/** Gives both copies a new secret. If it reaches only one, the nodes stay connected, and a warning asks to repeat it. */
export async function renewSecret(
  run: OperationRun,
  drbd: string,
  copies: readonly InspectedCopy[],
): Promise<void> {
  const set = ({ node }: InspectedCopy, secret?: string | null) =>
    run.task(node, "drbd.set-secret", { drbd, secret }, 260);
  const secret = newSecret();
  const rollback = new Rollback();
  await run.step(phrase("step.set-secret"), {}, async () => {
    try {
      for (const copy of copies) await set(copy);
      for (const copy of copies) {
        if (!copy.secretId) rollback.add(() => set(copy, null));
        await set(copy, secret);
      }
    } catch (thrown) {
      throw await rollback.after(thrown);
    }
    // Nodes that were disconnected may have refused each other meanwhile.
    for (const copy of copies) await set(copy, secret);
  });
}

/** Refuses if a node cannot encrypt, and otherwise installs strongSwan. */
export async function prepareEncryption(run: OperationRun, nodes: readonly Participant[]): Promise<void> {
  for (const server of nodes) {
    const { obstacle } = await run.task(server, "drbd.check-encryption", {}, 240);
    if (obstacle) throw problemError({ code: `disk.no-ipsec-${obstacle}`, params: { node: server.name } });
  }
  await installOn(run, nodes, [...ipsecPackages]);
}

/** Gives both copies a new key for IPsec, or none. Nodes that disagree do not replicate, so they change at the same time. */
export async function setEncryption(
  run: OperationRun,
  drbd: string,
  copies: readonly InspectedCopy[],
  isOn: boolean,
): Promise<void> {
  const set = (key: string | null) =>
    settleAll(copies.map(({ node }) => run.task(node, "drbd.set-key", { drbd, key }, 260)));
  const rollback = new Rollback();
  const isNew = isOn && !copies.some(({ isEncrypted }) => isEncrypted);
  if (isNew) rollback.add(() => set(null));
  if (isOn)
    await prepareEncryption(
      run,
      copies.map(({ node }) => node),
    );
  await run.step(phrase(isOn ? "step.set-key" : "step.remove-key"), {}, async () => {
    try {
      await set(isOn ? newSecret() : null);
      if (isNew && copies[0]) await run.task(copies[0].node, "drbd.try-key", { drbd }, 90);
    } catch (thrown) {
      throw await rollback.after(thrown);
    }
  });
}
