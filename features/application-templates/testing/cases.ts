import type { FeatureCases } from "@/e2e/feature-cases";
import { excuses } from "@/lab/torture/month/played";
import {
  badCluster,
  newResources,
  takenNames,
  triedResource,
  under,
  unknownName,
} from "@/protocol/testing/bad-fields";
import {
  badFailoverLimit,
  MISSING,
  notIds,
  notLists,
  notNames,
  notNodes,
  refusedAt,
} from "@/protocol/testing/bad-values";

export const applicationCases = {
  requests: (clusterId) => ({
    "application.add": {
      good: {
        clusterId,
        group: "Web",
        resources: [triedResource("Till", ["Address"]), triedResource("Ask", ["Address"])],
      },
      bad: {
        ...badCluster,
        group: [...notIds, MISSING, unknownName, "Server", "Alone", "Pool"],
        ...newResources,
        "resources.*.name": [
          ...[...notNames, MISSING, ...takenNames, "understudy-alert"],
          refusedAt("resources.1.name", "Ask"),
        ],
        "resources.*.dependsOn.*": [...notNames, unknownName, "Database"],
      },
    },
    "application.install": {
      good: {
        clusterId,
        nodes: [
          { node: "alpha", packages: ["nginx"] },
          { node: "beta", packages: ["wget"] },
        ],
      },
      bad: {
        ...badCluster,
        nodes: [...notLists, MISSING, []],
        "nodes.*.node": [...notNodes, MISSING, unknownName, refusedAt("nodes.1.node", "beta")],
        "nodes.*.packages": [...notLists, MISSING, []],
        "nodes.*.packages.*": ["", "--purge", "./nginx.deb", "nginx-", "telnetd", "understudy", "httpd"],
      },
    },
    "application.create": {
      good: {
        clusterId,
        joins: { group: "Web", resources: [triedResource("Joined", ["Address"])] },
        groups: [
          {
            name: "Tills",
            preferredOwners: ["alpha"],
            failoverLimit: { threshold: 10, periodHours: 6 },
            resources: [triedResource("Till", ["Ask"]), triedResource("Ask")],
          },
        ],
        servers: {
          name: "Farm",
          resources: [triedResource("Page", ["Mount"]), triedResource("Mount")],
          startsAfter: ["Web"],
        },
      },
      bad: {
        ...badCluster,
        groups: [...notLists, MISSING, []],
        "joins.group": [...notIds, MISSING, unknownName],
        ...under("groups.*", { ...newResources, ...badFailoverLimit }),
        ...under("joins", newResources),
        ...under("servers", newResources),
        "groups.*.name": [...notNames, MISSING, ...takenNames],
        "servers.name": [...notNames, MISSING, ...takenNames],
        "groups.*.preferredOwners": notLists,
        "groups.*.preferredOwners.*": [...notNodes, unknownName],
        "servers.startsAfter": [...notLists, MISSING],
        "servers.startsAfter.*": [...notIds, unknownName],
      },
    },
  }),
  dialogsElsewhere: {
    "new-application": "e2e/application.e2e.ts › bad answers are refused at their fields, page by page",
  },
  secondMonth: {
    "application.add": "set-up",
    "application.create": excuses.likeGoBack,
    "application.install": excuses.noData,
  },
  excusedEndpoints: { "they return what only real nodes can tell": ["checkApplication"] },
} satisfies FeatureCases;
