import { writeConfiguration } from "@/compiler/cib-model/write";
import {
  clusterOptionsOf,
  fencePrimitivesOf,
  groupsOf,
  resourceIds,
} from "@/compiler/editing/cluster-objects";
import { CLUSTER_OPTIONS_SET } from "@/compiler/editing/cluster-properties";
import { decisionsOf } from "@/compiler/editing/feature-decisions";
import { fencingSayings, switchState } from "@/compiler/editing/fencing-state";
import { changePrimitive, changeResources, findResource } from "@/compiler/editing/find-resource";
import { withValue } from "@/compiler/editing/name-values";
import { withWatchesFollowing } from "@/compiler/editing/network-watch";
import { tellingEvents, tellsEvents } from "@/compiler/editing/our-alert";
import { goBack, withFencingOf } from "@/compiler/safety/go-back";
import { optionsSetElsewhere } from "@/protocol/cluster-options";
import { CLUSTER_ADDRESS_RESOURCE, type Definition, decidedConfigurationSchema } from "@/protocol/definition";
import { isPathOption } from "@/protocol/network-path";
import { problemError } from "@/protocol/phrase";

/**
 * The cluster with the groups, resources, constraints and options of a file. Everything that depends on its servers stays.
 * @throws ProblemError `import.name-of-device` | `import.changes-fencing`
 */
export function importDefinition(now: Definition, file: Definition): Definition {
  requireFreeDeviceNames(now, file);
  const replaced = withWatchesFollowing(file, goBack(now, { ...file, ...decisionsOf(now) }));
  const imported = [withFencingOf, withOptionsOf, withAddressOf, withStatesOf].reduce(
    (wanted, keep) => keep(now, wanted),
    tellsEvents(now) ? tellingEvents(replaced) : replaced,
  );
  // A device inside a group of services cannot be kept apart from that group.
  if (fencingOf(imported) !== fencingOf(now)) throw problemError({ code: "import.changes-fencing" });
  return imported;
}

/** Fence devices and whether they are used, as a text to compare. */
export function fencingOf(definition: Definition): string {
  const state = switchState(definition);
  const devices = [...fencePrimitivesOf(definition)].sort((a, b) => a.id.localeCompare(b.id));
  return JSON.stringify([
    state === "on" || state === "off" ? state : fencingSayings(definition),
    writeConfiguration({ ...emptyConfiguration, resources: devices }),
  ]);
}
const emptyConfiguration = decidedConfigurationSchema.parse({});

/** Options of quorum, fencing and networks, and those that Pacemaker or a command of the console sets. */
const isOwnOption = (name: string) =>
  optionsSetElsewhere.includes(name) || isPathOption(name) || /quorum|fenc|^dc-deadtime$/.test(name);

function withOptionsOf(now: Definition, wanted: Definition): Definition {
  const [ours, theirs] = [clusterOptionsOf(now), clusterOptionsOf(wanted)];
  const clusterOptions = Object.keys({ ...ours, ...theirs })
    .filter((name) => isOwnOption(name) && ours[name] !== theirs[name])
    .reduce(
      (sets, name) => withValue(sets, CLUSTER_OPTIONS_SET, name, ours[name] ?? null),
      wanted.configuration.clusterOptions ?? [],
    );
  return { ...wanted, configuration: { ...wanted.configuration, clusterOptions } };
}

/** The cluster's own address is not replaced by that of the exported cluster, which may still run. */
function withAddressOf(now: Definition, wanted: Definition): Definition {
  const own = findResource(now, CLUSTER_ADDRESS_RESOURCE);
  return own?.element === "primitive" ? changePrimitive(wanted, own.id, () => own) : wanted;
}

/**
 * Groups and resources stay online, offline or in maintenance. New groups are offline, because another cluster may use their
 * addresses and disks.
 */
function withStatesOf(now: Definition, wanted: Definition): Definition {
  const current = new Map(
    groupsOf(now).flatMap((group) => [...group.resources, group].map((each) => [each.name, each] as const)),
  );
  const changes = new Map<string, { online?: boolean; maintenance?: boolean }>();
  for (const group of groupsOf(wanted)) {
    const isOnline = current.get(group.name)?.online ?? false;
    for (const { name, online, maintenance } of [...group.resources, group]) {
      const kept = current.get(name) ?? { online: name !== group.name && online, maintenance: false };
      changes.set(name, {
        // A member's own target-role=Started would override that of its group.
        ...((kept.online !== online || !isOnline) && { online: kept.online }),
        ...(kept.maintenance !== maintenance && { maintenance: kept.maintenance }),
      });
    }
  }
  const emptyGroups = wanted.notes.emptyGroups.map((group) => ({
    ...group,
    online: changes.get(group.name)?.online ?? group.online,
  }));
  return changeResources({ ...wanted, notes: { ...wanted.notes, emptyGroups } }, (resource) => {
    const { online, maintenance } = changes.get(resource.id) ?? {};
    const set = `${resource.id}.meta`;
    let sets = resource.metaAttributes;
    if (online !== undefined) sets = withValue(sets, set, "target-role", online ? null : "Stopped");
    if (maintenance !== undefined) sets = withValue(sets, set, "maintenance", maintenance ? "true" : null);
    return { ...resource, metaAttributes: sets };
  });
}

function requireFreeDeviceNames(now: Definition, file: Definition): void {
  const devices = fencePrimitivesOf(file).map(({ id }) => id);
  const others = resourceIds(file).filter((id) => !devices.includes(id));
  const taken = fencePrimitivesOf(now).find(({ id }) => others.includes(id));
  if (taken) throw problemError({ code: "import.name-of-device", params: { name: taken.id } });
}
