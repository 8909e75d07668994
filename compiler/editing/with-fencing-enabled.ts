import { CLUSTER_OPTIONS_SET } from "@/compiler/editing/cluster-properties";
import { fencingOptionNames, STARTUP_FENCING } from "@/compiler/editing/fencing-state";
import { valuesOf, withValue } from "@/compiler/editing/name-values";
import type { Definition } from "@/protocol/definition";

export function withFencingEnabled(definition: Definition, enabled: boolean): Definition {
  const { configuration } = definition;
  const before = configuration.clusterOptions ?? [];
  const [name, renamed] = fencingOptionNames;
  // The new name is only changed where it is used: older versions of Pacemaker would warn about it.
  const names = renamed in valuesOf(before) ? [name, renamed] : [name];
  const clusterOptions = names.reduce(
    (sets, each) => withValue(sets, CLUSTER_OPTIONS_SET, each, String(enabled)),
    enabled && STARTUP_FENCING in valuesOf(before)
      ? withValue(before, CLUSTER_OPTIONS_SET, STARTUP_FENCING, null)
      : before,
  );
  return { ...definition, configuration: { ...configuration, clusterOptions } };
}
