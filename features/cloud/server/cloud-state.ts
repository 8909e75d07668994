import { perObject } from "@/common/remember";
import { fenceDevicesOf, groupsOf } from "@/compiler/editing/cluster-objects";
import {
  CLOUD_ADDRESS_TYPE,
  CLOUD_FENCE_TYPE,
  cloudDeviceOf,
  cloudRange,
  providerIdSchema,
} from "@/features/cloud/protocol";
import { providers } from "@/features/cloud/providers/all-providers";
import type { ClusterState } from "@/protocol/console-state";
import type { Definition } from "@/protocol/definition";
import { phrase } from "@/protocol/phrase";
import { addressKindOf } from "@/protocol/resource-claims";
import type { FindTrouble } from "@/server/attention/situation";
import type { StatePart } from "@/server/clusters/state-parts";

/** Read from the cluster's agents, so an adopted cluster needs no setting. */
export function cloudOf(definition: Definition): ClusterState["cloud"] {
  const devices = fenceDevicesOf(definition);
  const own = providerIdSchema.safeParse(cloudDeviceOf(devices)?.parameters.provider).data;
  if (own)
    return { provider: own, agents: [CLOUD_FENCE_TYPE, CLOUD_ADDRESS_TYPE], range: cloudRange(devices) };
  const types = new Set(
    [...devices, ...groupsOf(definition).flatMap(({ resources }) => resources)].map(({ type }) => type),
  );
  for (const provider of providerIdSchema.options) {
    const agents = [...types].filter((type) => providers[provider].otherAgents?.test(type));
    if (agents.length > 0) return { provider, agents, range: null };
  }
  return null;
}

const cachedCloudOf = perObject(cloudOf);

export const cloudPart: StatePart<ClusterState["cloud"]> = (definition) => ({
  state: cachedCloudOf(definition),
  degraded: null,
});

/** An IPaddr2 can still come from an XML edit, an import or another tool. */
export const unroutedAddresses: FindTrouble = ({ cluster }) =>
  Object.values(cluster.cloud?.range ? cluster.resources : {})
    .filter((resource) => addressKindOf(resource) === "lan")
    .map(({ name }) => ({
      kind: "cloud-address",
      level: "at-risk",
      about: { kind: "resource", name },
      phrase: phrase("attention.cloud-address", { resource: name }),
      causes: [],
      since: null,
      remedies: [],
    }));

export const witnessProposal: FindTrouble = ({ cluster, definition }) =>
  cluster.cloud && definition.nodes.length === 2 && !cluster.witness && !definition.diskWitness
    ? [
        {
          kind: "cloud-witness",
          level: "notice",
          about: { kind: "cluster", name: cluster.name },
          phrase: phrase("attention.cloud-witness"),
          causes: [],
          since: null,
          remedies: [{ do: "configure", what: "quorum" }],
        },
      ]
    : [];
