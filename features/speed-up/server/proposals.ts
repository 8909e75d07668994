import { DAY_MS } from "@/common/time-units";
import { applicationsOf } from "@/compiler/applications/applications";
import { hasForeignWitness } from "@/compiler/corosync-conf/foreign-witness";
import { groupsOf } from "@/compiler/editing/cluster-objects";
import { canDetectFaster } from "@/compiler/editing/detection";
import { hasKnownProcess, networksToWatch } from "@/compiler/editing/fast-detection";
import { findResource } from "@/compiler/editing/find-resource";
import { fittedDelays } from "@/compiler/editing/fitted-delays";
import { networkWatchOf } from "@/compiler/editing/network-watch";
import { type Proposals, QUIET_DAYS } from "@/features/speed-up/protocol";
import { isNoisy } from "@/features/speed-up/server/quiet-time";
import type { Definition } from "@/protocol/definition";
import type { ShownFenceTest } from "@/protocol/fencing";
import { runningTiming, type Timing } from "@/protocol/timing";
import { type Measured, unfitFor } from "@/protocol/timing-fitness";
import { profileOf, profileTiming, withShortConsensus } from "@/protocol/timing-profile";

/** Of each kind, so that all fit into one change. The others are proposed afterwards. */
const MOST_OBJECTS = 40;
/** Corosync's own default. A longer token was chosen for hosts that pause. */
const LONGEST_TOKEN_MS = 3000;

type Seen = Measured & { fencing: { devices: Record<string, { test: ShownFenceTest | null }> } };

export function proposalsFor(
  definition: Definition,
  seen: Seen,
  quietMs: number,
): Omit<Proposals, "revision"> {
  const tests = Object.entries(seen.fencing.devices).flatMap(([name, { test }]) =>
    test?.current ? [[name, test] as const] : [],
  );
  return {
    shortConsensus: shortConsensus(definition, seen),
    ...lanFast(definition, seen, quietMs),
    delays: fittedDelays(definition, Object.fromEntries(tests))
      .filter(({ delay }) => delay.milliseconds !== undefined)
      .map(({ device, delay }) => ({ device, delay })),
    processes: unwatchedProcesses(definition).slice(0, MOST_OBJECTS),
    watches: unwatchedNetworks(definition).slice(0, MOST_OBJECTS),
  };
}

function shortConsensus({ nodes, timing }: Definition, seen: Seen): Timing | null {
  if (nodes.length !== 2 || timing.consensusMs !== null || timing.tokenMs > LONGEST_TOKEN_MS) return null;
  // With one network at a time, the longer ping timeout would switch to the next one too late.
  if (timing.linkMode !== "active") return null;
  const shorter = withShortConsensus(timing);
  const gains = runningTiming(shorter, 2).consensusMs < runningTiming(timing, 2).consensusMs;
  return gains && unfitFor(shorter, seen).length === 0 ? shorter : null;
}

/** Not with a witness, for whose vote or watchdog the survivor waits anyway. */
function lanFast(
  definition: Definition,
  seen: Seen,
  quietMs: number,
): Pick<Proposals, "lanFast" | "quietDays"> {
  const { timing, networks, witness, diskWitness } = definition;
  const nodes = definition.nodes.length;
  const links = networks.filter(({ link }) => link !== null).length;
  const isLanSafe = profileOf(runningTiming(timing, nodes), nodes, links) === "lan-safe";
  if (nodes < 2 || !isLanSafe || witness || diskWitness || hasForeignWitness(definition))
    return { lanFast: null, quietDays: null };
  const quietDays = isNoisy(seen) ? 0 : Math.floor(quietMs / DAY_MS);
  const faster = { ...profileTiming("lan-fast", nodes), linkMode: timing.linkMode };
  return {
    quietDays,
    lanFast: quietDays >= QUIET_DAYS && unfitFor(faster, seen).length === 0 ? faster : null,
  };
}

/** Without promotable clones, whose agents restart the process to change its role. */
const unwatchedProcesses = (definition: Definition): string[] =>
  groupsOf(definition)
    .filter(({ kind }) => kind !== "promotable" && kind !== "bundle")
    .flatMap(({ resources }) => resources)
    .filter(({ name, type }) => {
      const primitive = findResource(definition, name);
      return hasKnownProcess(type) && primitive?.element === "primitive" && canDetectFaster(primitive);
    })
    .map(({ name }) => name);

/** Replicated data may be unable to follow a group that leaves for a lost network. */
function unwatchedNetworks(definition: Definition): Proposals["watches"] {
  const replicated = new Set(
    applicationsOf(definition)
      .filter(({ claims }) => claims.some(({ data, kind }) => data && kind !== "shared-disk"))
      .flatMap(({ groups }) => groups),
  );
  return groupsOf(definition)
    .filter(({ name, kind }) => (kind === "group" || kind === "single") && !replicated.has(name))
    .map(({ name: group, resources }) => ({ group, networks: networksToWatch(definition, group, resources) }))
    .filter(({ group, networks }) => networks.length > 0 && networkWatchOf(definition, group).length === 0);
}
