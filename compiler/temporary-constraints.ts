import { protocolFeatures } from "@/features/protocol";
import { isNative } from "@/protocol/cib-model/native-part";
import type { DecidedConfiguration } from "@/protocol/definition";
import { partsOf } from "@/protocol/feature-list";

const temporaryConstraints = partsOf(protocolFeatures, "temporaryConstraints");

/** Programs of the nodes add and remove such constraints. They are neither decisions nor changes of an administrator. */
export const isTemporaryConstraint = (id: string): boolean =>
  temporaryConstraints.some((prefix) => id.startsWith(prefix));

export function withoutTemporaryConstraints(configuration: DecidedConfiguration): DecidedConfiguration {
  const { constraints } = configuration;
  if (!constraints) return configuration;
  const decided = constraints.filter((each) => isNative(each) || !isTemporaryConstraint(each.id));
  return { ...configuration, constraints: decided };
}
