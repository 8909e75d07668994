import { fenceDevicesOf, fencePrimitivesOf } from "@/compiler/editing/cluster-objects";
import type { FenceTest } from "@/protocol/fencing";
import type { RequestOf } from "@/protocol/operation";
import { phrase, problemError } from "@/protocol/phrase";
import { toProblem } from "@/protocol/problem";
import { type ClusterParts, participantsOf } from "@/server/operations/engine/commander";
import type { StoredDefinition } from "@/server/operations/engine/definition-book";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";
import { checkFenceDevices } from "@/server/operations/steps/check-fence-devices";

export interface FenceTestParts extends ClusterParts {
  /** Keeps what came of it. */
  recordFenceTest(stored: StoredDefinition, device: string, test: FenceTest): Promise<void>;
}
type Answer = FenceTest["answers"][number];

/**
 * fencing.test: the device is asked from every node for the power of every node that it fences. Switches nothing. What
 * came of it is kept also when it failed; the operation succeeds only when every node got an answer about every one.
 */
export async function testFenceDevice(
  run: OperationRun,
  { clusterId, device: name }: RequestOf<"fencing.test">,
  parts: FenceTestParts,
): Promise<void> {
  const stored = await parts.definitions.load(clusterId);
  const answers = await askFenceDevice(run, parts, stored, name);
  await run.step(phrase("step.keep-test"), {}, () =>
    parts.recordFenceTest(stored, name, { at: Date.now(), by: run.user, answers }),
  );
  const failed = answers.filter(({ power }) => power === null).length;
  if (failed > 0) throw checkFailed(failed, answers.length);
}

/** Every node's answer about every plug. */
export async function askFenceDevice(
  run: OperationRun,
  parts: ClusterParts,
  stored: Pick<StoredDefinition, "definition" | "secrets">,
  name: string,
): Promise<Answer[]> {
  const { definition, secrets } = stored;
  const device = requireFenceDevice(stored, name);
  // A device made with other tools may have its password in a template.
  const owners = [fencePrimitivesOf(definition).find(({ id }) => id === name)?.template ?? [], name].flat();
  const secretNames = owners.flatMap((owner) => definition.secretParameters[owner] ?? []);
  const parameters = Object.fromEntries(
    Object.entries(device.parameters).filter(([parameter]) => !secretNames.includes(parameter)),
  );
  const asks = participantsOf(definition).flatMap((from) =>
    Object.entries(device.plugs).map(([target, plug]) => ({ from, target, plug })),
  );
  const secretParameters = Object.fromEntries(
    owners
      .flatMap((owner) => Object.entries(secrets[owner] ?? {}))
      .filter(([parameter]) => secretNames.includes(parameter)),
  );
  const checks = new Map<string, Promise<void>>();
  const checkOnce = (node: Participant) => {
    const check =
      checks.get(node.name) ?? checkFenceDevices(run, parts, [device], { [name]: secretParameters }, [node]);
    checks.set(node.name, check);
    return check;
  };
  const ask = async ({ from, target, plug }: (typeof asks)[number]): Promise<Answer> => {
    const answer = { from: from.name, target };
    try {
      await checkOnce(from);
      const title = phrase("step.fence-check", { device: name, node: from.name, plug });
      const { power, tookMs } = await run.step(
        title,
        { node: from.name, section: phrase("section.fencing") },
        () => askPower(run, from, { type: device.type, parameters, secretParameters, plug }),
      );
      return { ...answer, power, tookMs, text: "" };
    } catch (thrown) {
      const { message, detail } = toProblem(thrown);
      return {
        ...answer,
        power: null,
        tookMs: null,
        text: (detail.command?.stderr || message).slice(0, 500),
      };
    }
  };
  return Promise.all(asks.map(ask));
}

/** @throws ProblemError also where it does not know whether the plug is on */
async function askPower(
  run: OperationRun,
  from: Participant,
  question: {
    type: string;
    parameters: Record<string, string>;
    secretParameters: Record<string, string>;
    plug: string;
  },
): Promise<{ power: "on" | "off"; tookMs: number | null }> {
  const { power, tookMs } = await run.task(from, "fence-device.check", question);
  if (power !== "unknown") return { power, tookMs };
  throw problemError({
    code: "fencing.power-unknown",
    params: { device: question.type, plug: question.plug },
  });
}

/** @throws ProblemError `fence-device.unknown` */
export function requireFenceDevice({ definition }: Pick<StoredDefinition, "definition">, name: string) {
  const device = fenceDevicesOf(definition).find((each) => each.name === name);
  if (device) return device;
  throw problemError({ code: "fence-device.unknown", params: { device: name } });
}

const checkFailed = (failed: number, asked: number) =>
  problemError({ code: "fencing.check-failed", params: { failed, asked } });
