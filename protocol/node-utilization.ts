import { protocolFeatures } from "@/features/protocol";
import { merged, partsOf } from "@/protocol/feature-list";

/** The utilization attributes that features derive for a node from the cluster's options. */
export const nodeUtilization = (
  options: Readonly<Record<string, string>>,
  node: string,
): Record<string, string> =>
  merged(partsOf(protocolFeatures, "nodeUtilization").map((attributesOf) => attributesOf(options, node)));
