import type { FeatureCases } from "@/e2e/feature-cases";
import { excuses } from "@/lab/torture/month/played";
import { badCluster } from "@/protocol/testing/bad-fields";
import { MISSING, notChoices, notIds, notLists, notSubnets, notTexts } from "@/protocol/testing/bad-values";

/** `firewall.prepare` needs a server's id, so its bad values are in server/testing/bad-requests.ts. */
export const firewallCases = {
  requests: (clusterId) => ({
    "firewall.open": {
      good: { clusterId, rows: [], clients: ["203.0.113.0/24"] },
      bad: {
        ...badCluster,
        rows: notLists,
        "rows.*": [...notTexts, "TCP 22"],
        clients: [...notLists, Array.from({ length: 17 }, (_, i) => `10.${i}.0.0/16`)],
        "clients.*": [...notSubnets, '10.0.0.0/8" accept'],
      },
    },
    "firewall.probe": { good: { clusterId }, bad: badCluster },
  }),
  edits: {
    "set-client-ports": {
      good: { group: "Web", ports: [{ protocol: "tcp", port: 443, lastPort: 443 }] },
      bad: {
        type: [...notChoices, MISSING],
        group: [...notIds, MISSING, "Nothing"],
        ports: [...notLists, MISSING],
        "ports.*.protocol": [...notChoices, MISSING],
        "ports.*.port": [-1, 0, 1.5, null, "443", MISSING],
        "ports.*.lastPort": [0, null, 442, 65_536, "443", MISSING],
      },
    },
  },
  dialogsElsewhere: {
    "application-ports":
      "e2e/distributions/applications.e2e.ts › a further port is opened, and closed when it leaves the list",
    "open-ports": "features/firewalls/firewalls.e2e.ts › a bad client network is refused",
  },
  excusedEndpoints: { "it returns the same table as listPorts, which is searched": ["previewNodePorts"] },
  secondMonth: {
    "firewall.open": excuses.noData,
    "firewall.prepare": excuses.noData,
    "firewall.probe": excuses.looks,
  },
} satisfies FeatureCases;
