import { perObject } from "@/common/remember";
import { linkNumbers } from "@/compiler/corosync-conf/links";
import {
  clusterAddressOf,
  fenceDevicesOf,
  fencePrimitivesOf,
  groupsOf,
} from "@/compiler/editing/cluster-objects";
import { fenceDeviceProperties } from "@/compiler/editing/fence-devices";
import { resourcesNotWaiting } from "@/compiler/editing/fencing-wait";
import { networkPathOf } from "@/compiler/editing/network-path";
import { tellsEvents } from "@/compiler/editing/our-alert";
import type { Definition } from "@/protocol/definition";

/**
 * What a cluster's state takes from its definition alone. It is read once per definition, because every report needs it.
 * Neither a stored definition nor this answer may be changed in place.
 */
export const decidedIn = perObject(read);

function read(definition: Definition) {
  return {
    /** Of the groups' resources and the fence devices. */
    resourceNames: new Set([
      ...groupsOf(definition).flatMap(({ resources }) => resources.map(({ name }) => name)),
      ...fencePrimitivesOf(definition).map(({ id }) => id),
    ]) as ReadonlySet<string>,
    startBeforeFencing: new Set(
      groupsOf(definition).flatMap((group) => resourcesNotWaiting(definition, group)),
    ) as ReadonlySet<string>,
    fenceDevices: fenceDevicesOf(definition).map(({ name }) => fenceDeviceProperties(definition, name)),
    /** By network name. */
    linkNumbers: linkNumbers(definition),
    /** By network name. */
    paths: new Map(definition.networks.map((network) => [network.name, networkPathOf(definition, network)])),
    tellsEvents: tellsEvents(definition),
    address: clusterAddressOf(definition),
  };
}
