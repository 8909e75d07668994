import { always } from "@/components/verbs/availability";
import { inCluster, type Verb } from "@/components/verbs/verb";
import { clusterDialog, confirmed } from "@/components/verbs/verb-actions";

/** A closed port may be the reason why the cluster is not ready, so these are always available. */
export const firewallVerbs: readonly Verb[] = [
  {
    id: "firewall",
    label: "firewall.verbs.firewall",
    asks: null,
    on: inCluster,
    section: "look",
    unavailable: always,
    run: ({ cluster }) => cluster && { do: "go", place: { kind: "firewall", clusterId: cluster.id } },
  },
  {
    id: "open-ports",
    label: "firewall.verbs.open-ports",
    asks: "firewall.open",
    on: ["cluster", "firewall"],
    section: "state",
    menus: { cluster: { before: "clean-all" } },
    unavailable: always,
    run: clusterDialog("open-ports", () =>
      import("@/features/firewalls/ui/open-ports").then((m) => m.OpenPorts),
    ),
  },
  {
    id: "application-ports",
    label: "firewall.verbs.application-ports",
    asks: "configuration.change",
    on: ["cluster", "firewall"],
    section: "state",
    menus: { cluster: { before: "clean-all" } },
    unavailable: always,
    run: clusterDialog("application-ports", () =>
      import("@/features/firewalls/ui/application-ports").then((m) => m.ApplicationPorts),
    ),
  },
  {
    id: "test-ports",
    label: "firewall.verbs.test-ports",
    asks: "firewall.probe",
    on: ["cluster", "firewall"],
    section: "state",
    menus: { cluster: { before: "clean-all" } },
    unavailable: always,
    run: ({ cluster }) => cluster && confirmed({ type: "firewall.probe", clusterId: cluster.id }),
  },
];
