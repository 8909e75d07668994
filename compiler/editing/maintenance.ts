import { CLUSTER_OPTIONS_SET } from "@/compiler/editing/cluster-properties";
import { changeResource } from "@/compiler/editing/find-resource";
import { withValue } from "@/compiler/editing/name-values";
import { isNative } from "@/protocol/cib-model/native-part";
import type { Definition } from "@/protocol/definition";

/** In maintenance or no longer: the whole cluster (id null), a group or a resource. */
export function withMaintenance(definition: Definition, id: string | null, on: boolean): Definition {
  const value = on ? "true" : null;
  if (id !== null)
    return changeResource(definition, id, (resource) => ({
      ...resource,
      metaAttributes: withValue(resource.metaAttributes, `${id}.meta`, "maintenance", value),
    }));
  const { configuration } = definition;
  const sets = configuration.clusterOptions ?? [];
  const clusterOptions = withValue(sets, CLUSTER_OPTIONS_SET, "maintenance-mode", value);
  return { ...definition, configuration: { ...configuration, clusterOptions } };
}

/** Tells the maintenance of a restart from one that an administrator has set with other tools. */
export const RESTART_MAINTENANCE_ID = "understudy.restart.maintenance-mode";

export function withRestartMaintenance(definition: Definition): Definition {
  const sets = definition.configuration.clusterOptions ?? [];
  const old = new Set(sets.flatMap((set) => (isNative(set) ? [] : set.pairs)));
  const clusterOptions = withValue(sets, CLUSTER_OPTIONS_SET, "maintenance-mode", "true").map((set) =>
    isNative(set)
      ? set
      : {
          ...set,
          pairs: set.pairs.map((pair) => (old.has(pair) ? pair : { ...pair, id: RESTART_MAINTENANCE_ID })),
        },
  );
  return { ...definition, configuration: { ...definition.configuration, clusterOptions } };
}
