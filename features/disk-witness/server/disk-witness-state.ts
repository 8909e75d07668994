import { diskWitnessDevice } from "@/features/disk-witness/compiler/disk-witness-device";
import type { ClusterState } from "@/protocol/console-state";
import type { Definition } from "@/protocol/definition";
import { pathOfDisk } from "@/protocol/disk-names";
import { phrase } from "@/protocol/phrase";
import type { Evidence } from "@/server/clusters/evidence";
import type { StatePart } from "@/server/clusters/state-parts";

export const diskWitnessPart: StatePart<ClusterState["diskWitness"]> = (definition, evidence) => {
  const state = diskWitnessState(definition, evidence);
  // Not judged if other tools set it up.
  if (!state?.decided || state.state !== "unreachable") return { state, degraded: null };
  return { state, degraded: phrase("reason.disk-witness-missing", { nodes: state.without.join(", ") }) };
};

/**
 * Whether every running node can be reset through the disk: SBD runs there with this disk, and the cluster has its fence
 * device. Servers that do not report SBD are ignored.
 */
export function diskWitnessState(definition: Definition, { nodes }: Evidence): ClusterState["diskWitness"] {
  const { diskWitness: decided } = definition;
  const told = nodes.flatMap(({ host, view, definition: { name } }) =>
    host && host.sbd !== undefined && view?.engine === "running" ? [{ name, sbd: host.sbd }] : [],
  );
  if (!decided) {
    const runs = told.some(({ sbd }) => sbd?.active && sbd.disks.length > 0);
    return runs ? { decided: null, state: "up", without: [] } : null;
  }
  const path = pathOfDisk(decided.disk);
  const written = diskWitnessDevice(definition) !== null;
  const without = told
    .filter(
      ({ sbd }) => !written || !sbd?.active || !sbd.disks.includes(path) || sbd.watchdogSeconds === null,
    )
    .map(({ name }) => name);
  const state = told.length === 0 ? "unknown" : without.length === 0 ? "up" : "unreachable";
  return { decided, state, without };
}
