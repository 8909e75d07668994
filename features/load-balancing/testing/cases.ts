import type { FeatureCases } from "@/e2e/feature-cases";
import { excuses } from "@/lab/torture/month/played";
import { aboutResource, badCluster, badNode, notAnyNode } from "@/protocol/testing/bad-fields";
import {
  type Bad,
  badFailoverLimit,
  MISSING,
  notAddresses,
  notBooleans,
  notChoices,
  notIds,
  notLists,
  notNames,
  notNull,
  notRecords,
  notTexts,
  notWholeNumbers,
} from "@/protocol/testing/bad-values";
import { KEY } from "@/protocol/testing/schema-fields";

const notPorts = [0, 65_536, 1.5, "80"];
const notHosts = [...notTexts, "a b", "-a", "a\nb", "a}"];
const notPaths = [...notTexts, "", "shop", "/a b", "/a\nb", "/$HOME"];

const settings = {
  servers: ["alpha", "bravo"],
  rules: [
    {
      protocol: "https",
      from: 443,
      to: 443,
      certificate: "/etc/site.pem",
      weights: { alpha: 10 },
      routes: [{ servers: ["alpha"] }],
    },
  ],
  check: { kind: "http", port: 80 },
};
const badSettings: Bad = {
  "settings.servers": [...notLists, MISSING, ["alpha"], ["alpha", "alpha"]],
  "settings.servers.*": notAnyNode,
  "settings.serviceGroup": notNull(notIds),
  "settings.rules": [...notLists, MISSING, []],
  "settings.rules.*.protocol": [...notChoices, MISSING],
  "settings.rules.*.from": [...notPorts, MISSING],
  "settings.rules.*.to": [...notPorts, MISSING, 442],
  "settings.rules.*.mode": notChoices,
  "settings.rules.*.affinity": notChoices,
  "settings.rules.*.weights": [...notRecords, { charlie: 1 }],
  [`settings.rules.*.weights.${KEY}`]: ["a b"],
  "settings.rules.*.weights.*": notWholeNumbers(1, 100),
  "settings.rules.*.serverPort": notPorts,
  "settings.rules.*.certificate": notPaths,
  "settings.rules.*.routes": notLists,
  "settings.rules.*.routes.*.host": notHosts,
  "settings.rules.*.routes.*.path": notPaths,
  "settings.rules.*.routes.*.servers": [...notLists, MISSING, [], ["charlie"]],
  "settings.rules.*.routes.*.servers.*": notAnyNode,
  "settings.check.kind": [...notChoices, MISSING],
  "settings.check.port": [...notPorts, MISSING],
  "settings.check.host": notHosts,
  "settings.check.path": notPaths,
  "settings.check.text": notTexts,
  "settings.check.samePage": notBooleans,
};

export const farmCases = {
  requests: (clusterId) => ({
    "farm.create": {
      good: {
        clusterId,
        name: "Shop",
        address: "192.0.2.9",
        mechanism: "haproxy",
        settings,
        failoverLimit: { threshold: 10, periodHours: 6 },
      },
      bad: {
        ...badCluster,
        ...badSettings,
        ...badFailoverLimit,
        name: [...notNames, MISSING],
        address: [...notAddresses, MISSING],
        mechanism: [...notChoices, MISSING],
      },
    },
    "farm.change": aboutResource(
      clusterId,
      { expectedRevision: 1, settings },
      { ...badSettings, expectedRevision: [0, 2, MISSING] },
    ),
    "farm.drain": aboutResource(clusterId, { node: "alpha" }, badNode),
    "farm.resume": aboutResource(clusterId, { node: "alpha" }, badNode),
    "farm.delete": aboutResource(clusterId),
  }),
  dialogsElsewhere: {
    "new-farm": "features/load-balancing/farms.hosts.test.ts › the wizard names a switch port",
  },
  secondMonth: {
    "farm.create": excuses.noData,
    "farm.change": excuses.noData,
    "farm.delete": excuses.noData,
    "farm.drain": excuses.noData,
    "farm.resume": excuses.noData,
  },
  excusedEndpoints: { "they return what only real nodes can tell": ["checkFarm"] },
} satisfies FeatureCases;
