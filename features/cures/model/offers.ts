import { cureOf, type Finding } from "@/features/cures/model/cure-of";
import type { Cure } from "@/features/cures/protocol";
import type { Step } from "@/protocol/step";

export interface Server {
  name: string;
  serverId: string;
}

/** One button: the same cure on one or more servers. */
export interface Offer {
  label: ReturnType<typeof labelOf>;
  subject: string;
  targets: (Server & { cure: Cure })[];
}

function labelOf(cure: Cure) {
  if (cure.kind === "install") return `install-${cure.software}` as const;
  if (cure.kind !== "listen" && cure.kind !== "set-listen") return cure.kind;
  if (cure.address === null) return "listen-all";
  return cure.kind === "listen" ? "listen-own" : "listen-at";
}

function subjectOf(cure: Cure): string {
  if (cure.kind === "set-listen" && cure.address) return cure.address;
  if ("port" in cure) return String(cure.port);
  return "unit" in cure ? cure.unit : "";
}

/** A finding names its server in the parameter `node`. Without that, it is about `unnamed`. */
export function offersFor(
  findings: readonly Finding[],
  servers: readonly Server[],
  unnamed?: Server,
): Offer[] {
  const offers = new Map<string, Offer>();
  for (const finding of findings) {
    const node = finding.params[finding.code === "standby.no-tar" ? "owner" : "node"];
    const server = node === undefined ? unnamed : servers.find(({ name }) => name === node);
    const cure = cureOf(finding);
    if (!cure || !server) continue;
    const [label, subject] = [labelOf(cure), subjectOf(cure)] as const;
    const offer: Offer = offers.get(label + subject) ?? { label, subject, targets: [] };
    offers.set(label + subject, offer);
    const { name, serverId } = server;
    if (offer.targets.every((each) => each.serverId !== serverId))
      offer.targets.push({ name, serverId, cure });
  }
  return [...offers.values()];
}

/** The buttons that undo stops, after `applied` has succeeded. */
export function undosAfter(undos: readonly Offer[], applied: Offer): Offer[] {
  if (applied.label !== "stop-unit") return undos.filter((each) => each !== applied);
  const cure = { kind: "restore-unit", unit: applied.subject } as const;
  const undo = { ...applied, label: cure.kind, targets: applied.targets.map((each) => ({ ...each, cure })) };
  return [...undos.filter((each) => JSON.stringify(each) !== JSON.stringify(undo)), undo];
}

export const findingsIn = (steps: readonly Step[]): Finding[] =>
  steps.flatMap((step) => {
    const found = step.remedy ?? step.problem;
    const node = step.problem?.detail.node ?? step.node;
    return found && node ? { code: found.code, params: { node, ...found.params } } : [];
  });
