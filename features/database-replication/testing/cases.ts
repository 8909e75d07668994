import type { FeatureCases } from "@/e2e/feature-cases";
import { excuses } from "@/lab/torture/month/played";
import {
  aboutResource,
  badCluster,
  badNode,
  badRequiredReason,
  notAnyNode,
} from "@/protocol/testing/bad-fields";
import {
  MISSING,
  notAddresses,
  notBooleans,
  notChoices,
  notNames,
  notNull,
  notTexts,
} from "@/protocol/testing/bad-values";

export const databaseCases = {
  requests: (clusterId) => ({
    "database.create": {
      good: {
        clusterId,
        name: "Shop",
        engine: "postgresql",
        source: "alpha",
        network: "Private",
        address: "192.0.2.9",
      },
      bad: {
        ...badCluster,
        name: [...notNames, MISSING],
        network: [...notNames, MISSING],
        engine: [...notChoices, MISSING],
        mode: notChoices,
        source: [...notAnyNode, MISSING],
        address: [...notAddresses, MISSING],
        readAddress: notNull(notAddresses),
        instance: [...notTexts, "", "main", "15/../x", "15/-o"],
        admitClients: notBooleans,
        setAside: notBooleans,
        install: notBooleans,
      },
    },
    "database.delete": aboutResource(clusterId),
    "database.repair": aboutResource(clusterId),
    "database.release-log": aboutResource(clusterId),
    "database.add-standby": aboutResource(clusterId, { node: "alpha" }, badNode),
    "database.copy": aboutResource(clusterId, { node: "alpha" }, badNode),
    "database.promote": aboutResource(
      clusterId,
      { node: "alpha", acceptLoss: true, reason: "Burnt" },
      { ...badNode, ...badRequiredReason, acceptLoss: [false, MISSING] },
    ),
  }),
  excusedEndpoints: { "they return what only real nodes can tell": ["checkDatabase"] },
  dialogsElsewhere: {
    "new-database":
      "features/database-replication/databases.hosts.test.ts › an existing database is replicated",
    "switch-database":
      "features/database-replication/databases.hosts.test.ts › asynchronously, a switch-over",
    "database-mode": "features/database-replication/databases.hosts.test.ts › asynchronously, a switch-over",
    "promote-database": "features/database-replication/databases.hosts.test.ts › a stale standby",
    "repair-database":
      "features/database-replication/first-copy.hosts.test.ts › a setting that changes later",
    "release-database-log": "features/database-replication/databases.hosts.test.ts › a stale standby",
    "add-standby": "features/database-replication/databases.hosts.test.ts › Add Standby installs PostgreSQL",
    "copy-database": "features/database-replication/databases.hosts.test.ts › a standby is rebuilt",
    "delete-database": "features/database-replication/databases.hosts.test.ts › deleting a renamed database",
  },
  secondMonth: {
    "database.create": "set-up",
    "database.repair": "change-setting",
    "database.promote": "advice",
    "database.add-standby": "add-node",
    "database.copy": "copy-database",
    "database.release-log": "release-log",
    "database.delete": excuses.likeGoBack,
  },
} satisfies FeatureCases;
