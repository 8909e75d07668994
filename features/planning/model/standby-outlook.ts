import type { GroupUse, NodeUse, Port, StandbyOutlook } from "@/features/planning/protocol-standby";
import { phrase } from "@/protocol/phrase";
import type { Phrase } from "@/protocol/problem";

/** The measurements of all nodes at one time. */
export interface Round {
  at: number;
  /** Only nodes that answered. */
  nodes: (Omit<NodeUse, "ports"> & { name: string })[];
}

export interface Measurements {
  /** Oldest first. */
  rounds: readonly Round[];
  /** Node → ports of programs outside the groups, in the last round. */
  otherPorts: ReadonlyMap<string, readonly Port[]>;
}

type Measure = "memoryMib" | "cpuPercent";

/** A node needs a reserve for peaks and its file cache. */
const USABLE_SHARE = 0.9;

/** The 95th percentile, so that a short peak does not warn for a day. */
const usualPeak = (values: readonly number[]): number | null =>
  [...values].sort((a, b) => a - b)[Math.ceil(values.length * 0.95) - 1] ?? null;

/** The usual peak of a group, and its last ports; null: its processes were never found. */
export function peakOfGroup(rounds: readonly Round[], name: string): GroupUse | null {
  const samples = rounds.flatMap(({ nodes }) =>
    nodes.flatMap(({ groups }) => groups.filter((each) => each.name === name)),
  );
  const last = samples.at(-1);
  const peak = (measure: Measure) => usualPeak(samples.flatMap((each) => each[measure] ?? []));
  return last ? { ...last, memoryMib: peak("memoryMib") ?? 0, cpuPercent: peak("cpuPercent") } : null;
}

/** Whether the node could run both groups beside everything else that it runs. */
export function standbyOutlook(
  measurements: Measurements,
  pair: readonly string[],
  node: string,
): StandbyOutlook {
  const { rounds } = measurements;
  const memoryMib = demandOn(rounds, pair, node, "memoryMib");
  const cpuPercent = demandOn(rounds, pair, node, "cpuPercent");
  const warnings = [
    ...(memoryMib?.isTooHigh ? [phrase("standby.memory", { node })] : []),
    ...(cpuPercent?.isTooHigh ? [phrase("standby.cpu", { node })] : []),
    ...portConflicts(measurements, pair, node),
  ];
  const gaps = gapsIn(rounds.at(-1), pair, node);
  if (gaps.length === 0 && !cpuPercent) gaps.push(phrase("standby.measuring"));
  const verdict = warnings.length > 0 ? "at-risk" : gaps.length > 0 ? "unknown" : "fits";
  return { node, verdict, memoryMib, cpuPercent, warnings, gaps };
}

const runs = ({ groups }: Pick<NodeUse, "groups">, group: string): boolean =>
  groups.some(({ name }) => name === group);

function gapsIn(last: Round | undefined, pair: readonly string[], node: string): Phrase[] {
  if (!last) return [];
  if (!last.nodes.some(({ name }) => name === node)) return [phrase("standby.node-silent", { node })];
  return pair
    .filter((group) => !last.nodes.some((each) => runs(each, group)))
    .map((group) => phrase("standby.no-process", { group }));
}

/** Sums within each round: one group may be busy by day and the other at night. */
function demandOn(
  rounds: readonly Round[],
  pair: readonly string[],
  node: string,
  measure: Measure,
): StandbyOutlook[Measure] {
  let total = 0;
  const sums: number[] = [];
  for (const { nodes } of rounds) {
    const own = nodes.find(({ name }) => name === node);
    if (!own) continue;
    total = own.total[measure];
    const arriving = pair
      .filter((group) => !runs(own, group))
      .map((group) => nodes.flatMap(({ groups }) => groups).find(({ name }) => name === group));
    const sum = [own, ...arriving].reduce((all, each) => all + (each?.[measure] ?? Number.NaN), 0);
    if (!Number.isNaN(sum)) sums.push(sum);
  }
  const needed = usualPeak(sums);
  return needed === null ? null : { needed, total, isTooHigh: needed > total * USABLE_SHARE };
}

function portConflicts(
  { rounds, otherPorts }: Measurements,
  pair: readonly string[],
  node: string,
): Phrase[] {
  const own = rounds.at(-1)?.nodes.find(({ name }) => name === node) ?? { groups: [] };
  const taken = [
    ...(otherPorts.get(node) ?? []).map((port) => ({ port, by: port.program || "kernel" })),
    ...own.groups.flatMap(({ name, ports }) => ports.map((port) => ({ port, by: name }))),
  ];
  const found = new Map<string, Phrase>();
  for (const group of pair.filter((each) => !runs(own, each))) {
    const ports = peakOfGroup(rounds, group)?.ports ?? [];
    for (const wanted of ports) {
      const other = taken.find(({ port }) => collide(port, wanted))?.by;
      const port = `${wanted.port}/${wanted.protocol}`;
      if (other) found.set(`${group} ${port}`, phrase("standby.port", { group, node, port, other }));
    }
    taken.push(...ports.map((port) => ({ port, by: group })));
  }
  return [...found.values()];
}

const covers = (bound: string, address: string): boolean =>
  [address, "*", address.includes(":") ? "::" : "0.0.0.0"].includes(bound);

const collide = (a: Port, b: Port): boolean =>
  a.port === b.port &&
  a.protocol === b.protocol &&
  (covers(a.address, b.address) || covers(b.address, a.address));
