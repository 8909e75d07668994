import { z } from "zod";
import { fenceDeviceErrors } from "@/components/fencing/fence-device-fields";
import { allMakers } from "@/components/fencing/makers/all-makers";
import type { Maker, Question } from "@/components/fencing/makers/maker";
import { plugWillDo } from "@/components/fencing/plug-field";
import type { AgentMetadata } from "@/protocol/agent-metadata";
import type { FenceDeviceDefinition, Secrets } from "@/protocol/definition";

/** Any fence agent, with a form made from its metadata. */
export const OTHER = "other";

/** Answers about fencing. Secrets are kept apart, by device. */
export const fencingAnswersSchema = z.strictObject({
  /** "": not chosen yet. */
  maker: z.string().default(OTHER),
  type: z.string(),
  /** Of the one device for all nodes. */
  parameters: z.record(z.string(), z.string()),
  /** Node → its name on that device. */
  plugs: z.record(z.string(), z.string()),
  /** Node → parameters of its own management board. */
  boards: z.record(z.string(), z.record(z.string(), z.string())).default({}),
});
export type FencingAnswers = z.infer<typeof fencingAnswersSchema>;

export const makerOf = ({ maker }: Pick<FencingAnswers, "maker">): Maker | null =>
  allMakers.find(({ id }) => id === maker) ?? null;

/** Each node has a device of its own. */
export const isBoard = (maker: Maker | null): boolean => maker?.plug === null;

/** Node names may contain dots, device names may not. */
export const boardName = (node: string): string => `fence-${node.replace(/[^A-Za-z0-9_-]/g, "-")}`;

/** The fence devices that the answers describe. `name`: of the one device for all nodes. */
export function devicesOf(answers: FencingAnswers, secrets: Secrets, name: string): FenceDeviceDefinition[] {
  const { type, plugs } = answers;
  const maker = makerOf(answers);
  const secretParameters = (device: string) =>
    Object.keys(secrets[device] ?? {}).filter((parameter) => secrets[device]?.[parameter] !== "");
  const answered = (parameters: Record<string, string> = {}) => ({
    ...maker?.parameters,
    ...Object.fromEntries(Object.entries(parameters).filter(([, value]) => value !== "")),
  });
  if (!isBoard(maker))
    return [
      {
        name,
        type,
        parameters: answered(answers.parameters),
        secretParameters: secretParameters(name),
        plugs,
      },
    ];
  return Object.keys(plugs).map((node) => ({
    name: boardName(node),
    type,
    parameters: answered(answers.boards[node]),
    secretParameters: secretParameters(boardName(node)),
    plugs: { [node]: node },
  }));
}

/**
 * The devices, and their secrets only, under names that are free in the cluster: the board of a node is named after the
 * node, which may have one already.
 */
export function underFreeNames(
  devices: readonly FenceDeviceDefinition[],
  secrets: Secrets,
  taken: readonly string[],
): { devices: FenceDeviceDefinition[]; secrets: Secrets } {
  const names = new Set(taken);
  const named: FenceDeviceDefinition[] = [];
  const own: Secrets = {};
  for (const device of devices) {
    let { name } = device;
    for (let number = 2; names.has(name); number++) name = `${device.name}-${number}`;
    names.add(name);
    named.push({ ...device, name });
    const given = secrets[device.name];
    if (given) own[name] = given;
  }
  return { devices: named, secrets: own };
}

/** Secrets of these devices only: some may be left from servers that are no longer chosen. */
export const secretsFor = (devices: readonly { name: string }[], secrets: Secrets): Secrets =>
  Object.fromEntries(
    Object.entries(secrets).filter(([device]) => devices.some(({ name }) => name === device)),
  );

/** Whether every required field is filled in. `metadata`: of the fence agent, needed for `OTHER` alone. */
export function fencingIsAnswered(
  answers: FencingAnswers,
  secrets: Secrets,
  name: string,
  metadata: AgentMetadata | undefined,
): boolean {
  if (answers.maker !== OTHER) return makerIsAnswered(answers, secrets, name);
  return (
    metadata !== undefined &&
    Object.keys(fenceDeviceErrors(metadata, answers, secrets[name] ?? {})).length === 0 &&
    Object.values(answers.plugs).every(plugWillDo)
  );
}

function makerIsAnswered(answers: FencingAnswers, secrets: Secrets, name: string): boolean {
  const maker = makerOf(answers);
  if (!maker || answers.type === "" || maker.types.length === 0) return false;
  const nodes = Object.keys(answers.plugs);
  const has = (device: string, values: Record<string, string> | undefined) =>
    maker.questions.every(
      ({ parameter, optional }) =>
        optional || (values?.[parameter] ?? secrets[device]?.[parameter] ?? "").trim() !== "",
    );
  if (isBoard(maker)) return nodes.every((node) => has(boardName(node), answers.boards[node]));
  return has(name, answers.parameters) && Object.values(answers.plugs).every(plugWillDo);
}

/** Default answers. */
export const usualAnswers = (questions: readonly Question[]): Record<string, string> =>
  Object.fromEntries(questions.flatMap(({ parameter, usual }) => (usual ? [[parameter, usual]] : [])));
