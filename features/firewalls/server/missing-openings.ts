import { neededPorts } from "@/features/firewalls/compiler/needed-ports";
import { type Planners, plannedPorts, portsOfNewCluster } from "@/features/firewalls/compiler/planned-ports";
import { portRows } from "@/features/firewalls/compiler/port-rows";
import { currentHosts } from "@/features/firewalls/server/current-hosts";
import { networksOf } from "@/features/firewalls/server/port-handlers";
import type { Definition } from "@/protocol/definition";
import type { OperationRequest, RequestOf } from "@/protocol/operation";
import type { FeatureParts } from "@/server/feature-parts";

/** The rules between servers that these operations lack, and those of the cluster itself if it is new. None is for clients. */
export const missingOpenings =
  (planners: Planners) =>
  (
    parts: Pick<FeatureParts, "hub" | "live" | "clusters">,
    { definition, isNew }: { definition: Definition; isNew: boolean },
    requests: readonly OperationRequest[],
  ): RequestOf<"firewall.prepare">["openings"] => {
    const { nodes, networks } = definition;
    const hostOf = currentHosts(parts);
    const context = { ...planners, hostOf, definitionOf: () => definition };
    const needs = [
      ...(isNew
        ? [...portsOfNewCluster(nodes, networksOf(nodes, hostOf)), ...neededPorts(definition, hostOf)]
        : []),
      ...requests.flatMap((request) => plannedPorts(definition, request, context)),
    ];
    const openings = portRows(needs, { hostOf, nodes, networks })
      .flatMap(({ from, cells }) => (from.length > 0 ? cells : []))
      .flatMap(({ serverId, state, missing }) =>
        state === "unknown" ? [] : missing.map((each) => ({ ...each, serverId })),
      );
    return [...new Map(openings.map((each) => [JSON.stringify(each), each])).values()];
  };
