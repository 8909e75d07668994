import { changesBetween } from "@/compiler/drift";
import { fencePrimitivesOf, fencingResourcesOf, groupsOf } from "@/compiler/editing/cluster-objects";
import { CLUSTER_OPTIONS_SET, notedName, withNotedName } from "@/compiler/editing/cluster-properties";
import { pausesOf } from "@/compiler/editing/edit-groups";
import { decisionsOf } from "@/compiler/editing/feature-decisions";
import { switchState } from "@/compiler/editing/fencing-state";
import { locationsOf } from "@/compiler/editing/locations";
import { PAUSE_PREFIX } from "@/compiler/editing/make-constraints";
import { valuesOf, withValue } from "@/compiler/editing/name-values";
import { fencesByWatchdog, watchdogWaitOf } from "@/compiler/editing/watchdog-option";
import { withConfiguration } from "@/compiler/editing/with-configuration";
import { withoutFenceDevice } from "@/compiler/editing/without-fence-device";
import { compilerFeatures } from "@/features/compiler";
import type { Constraint } from "@/protocol/cib-model/constraints";
import { isNative } from "@/protocol/cib-model/native-part";
import type { Resource } from "@/protocol/cib-model/resources";
import type { Definition } from "@/protocol/definition";
import { merged, partsOf } from "@/protocol/feature-list";
import { phrase } from "@/protocol/phrase";
import type { Phrase } from "@/protocol/problem";

/**
 * An earlier revision's configuration with the current name, nodes, networks and facts about data. The current fencing settings are kept if the
 * cluster has other nodes or another watchdog timeout now, or if the password of an earlier device was deleted.
 */
export function goBack(now: Definition, earlier: Definition): Definition {
  const wanted = withNotedName(
    {
      ...now,
      configuration: earlier.configuration,
      notes: earlier.notes,
      ...decisionsOf(earlier),
      // Without the secrets of later resources.
      secretParameters: earlier.secretParameters,
    },
    notedName(now),
  );
  const onMembers = withoutEvicted(withPausesOf(now, withFactsOf(now, wanted)), earlier);
  return fencingStays(now, earlier) ? withFencingOf(now, onMembers) : onMembers;
}

const withFactsOf = (now: Definition, wanted: Definition): Definition =>
  partsOf(compilerFeatures, "keepFacts").reduce((definition, keep) => keep(now, definition), wanted);

/** Names the resources whose export, site link or folder limits stay although `other` has different ones; null: none. */
export function settingsStay(now: Definition, other: Definition): Phrase | null {
  const kept = withFactsOf(now, other);
  if (kept === other) return null;
  const changes = changesBetween(other.configuration, kept.configuration);
  const resources = new Set(
    changes.filter(({ field }) => field !== "target-role").map(({ object }) => object),
  );
  return resources.size > 0 ? phrase("safety.settings-stay", { resources: [...resources].join(", ") }) : null;
}

/** Why the current fencing settings are kept; null: they go back too. */
export function fencingStays(now: Definition, earlier: Definition): Phrase | null {
  const members = ({ nodes }: Definition) => nodes.map(({ name, serverId }) => `${name} ${serverId}`).sort();
  if (members(now).join() !== members(earlier).join()) return phrase("safety.fencing-stays-nodes");
  if (watchdogWaitOf(now) !== watchdogWaitOf(earlier)) return phrase("safety.fencing-stays-watchdog");
  const forgotten = fencePrimitivesOf(earlier)
    .map(({ id }) => id)
    .filter((id) =>
      earlier.secretParameters[id]?.some((secret) => !now.secretParameters[id]?.includes(secret)),
    );
  if (forgotten.length === 0) return null;
  const devices = forgotten.join(", ");
  return phrase("safety.fencing-stays-passwords", { devices });
}

/** With the current fence devices, fencing levels and fencing options. */
export function withFencingOf(now: Definition, wanted: Definition): Definition {
  const standing = fencingResourcesOf(now);
  const ids = new Set([...standing, ...fencePrimitivesOf(now)].map(({ id }) => id));
  const gone = fencePrimitivesOf(wanted).filter(({ id }) => !ids.has(id));
  const rest = gone.reduce((definition, { id }) => withoutFenceDevice(definition, id), wanted);
  const places = (constraint: Constraint) =>
    constraint.element === "rsc_location" &&
    constraint.resource !== undefined &&
    ids.has(constraint.resource);
  const before = new Map(fencingResourcesOf(rest).map((resource) => [resource as Resource, resource.id]));
  const kept = withConfiguration(rest, ({ resources, constraints }) => ({
    resources: [
      ...resources.flatMap((each) =>
        before.has(each) ? standing.filter(({ id }) => id === before.get(each)) : [each],
      ),
      ...standing.filter(({ id }) => ![...before.values()].includes(id)),
    ],
    constraints: [
      ...constraints.filter((each) => !places(each)),
      ...(now.configuration.constraints ?? []).filter(places),
    ],
  }));
  const { fencingLevels: _then, ...configuration } = kept.configuration;
  const { fencingLevels } = now.configuration;
  const others = Object.entries(kept.secretParameters).filter(([owner]) => !ids.has(owner));
  const own = Object.entries(now.secretParameters).filter(([owner]) => ids.has(owner));
  return {
    ...kept,
    ...merged(partsOf(compilerFeatures, "fencingDecisions").map((decisionsOf) => decisionsOf(now))),
    secretParameters: Object.fromEntries([...others, ...own]),
    configuration: {
      ...configuration,
      clusterOptions: fencingOptions(now, kept),
      ...(fencingLevels && { fencingLevels }),
    },
  };
}

function fencingOptions(now: Definition, wanted: Definition) {
  const [ours = [], theirs = []] = [now, wanted].map(({ configuration }) => configuration.clusterOptions);
  const values = valuesOf(ours);
  const ofWatchdog = [now, wanted].some(fencesByWatchdog)
    ? ["no-quorum-policy", "fence-reaction", "have-watchdog"]
    : [];
  const clusterOptions = Object.keys({ ...values, ...valuesOf(theirs) })
    .filter((name) => /^(stonith|fencing)-/.test(name) || ofWatchdog.includes(name))
    .reduce((sets, name) => withValue(sets, CLUSTER_OPTIONS_SET, name, values[name] ?? null), theirs);
  const result = { ...wanted, configuration: { ...wanted.configuration, clusterOptions } };
  // Rules or several sets may still say otherwise: then all current sets are kept.
  return switchState(result) === switchState(now) ? clusterOptions : ours;
}

/** With the currently paused nodes, and the constraints that keep groups off them. */
const withPausesOf = (now: Definition, wanted: Definition): Definition =>
  withConfiguration(wanted, ({ resources, constraints }) => {
    const isPause = (each: Constraint) => !isNative(each) && each.id.startsWith(PAUSE_PREFIX);
    const standing = new Set(groupsOf(now).map(({ name }) => name));
    const pauses = groupsOf(wanted)
      .filter((group) => group.resources.length > 0)
      .flatMap(({ name }): Constraint[] =>
        standing.has(name) ? locationsOf(now, name).filter(isPause) : pausesOf(now, name),
      );
    return { resources, constraints: [...constraints.filter((each) => !isPause(each)), ...pauses] };
  });

/** Without references to nodes that have been evicted since. */
function withoutEvicted(wanted: Definition, earlier: Definition): Definition {
  const evicted = earlier.nodes
    .map(({ name }) => name)
    .filter((name) => !wanted.nodes.some((node) => node.name === name));
  const isEvicted = (node: string | undefined) => node !== undefined && evicted.includes(node);
  const emptyGroups = wanted.notes.emptyGroups.map((group) => ({
    ...group,
    preferredOwners: group.preferredOwners.filter((owner) => !isEvicted(owner)),
  }));
  return withConfiguration(
    { ...wanted, notes: { ...wanted.notes, emptyGroups } },
    ({ resources, constraints }) => ({
      resources,
      constraints: constraints.filter((each) => each.element !== "rsc_location" || !isEvicted(each.node)),
    }),
  );
}
