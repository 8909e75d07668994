"use client";
import dynamic from "next/dynamic";
import { useConsole } from "@/components/console/use-console";
import type { PlannedChange } from "@/features/firewalls/ui/planned-ports";

const PlannedPorts = dynamic(
  () => import("@/features/firewalls/ui/planned-ports").then((m) => m.PlannedPorts),
  {
    // Without it, the whole dialog would be hidden while this part loads.
    loading: () => null,
  },
);

/** The operations that compiler/planned-ports.ts knows. */
const NEED_PORTS = [
  "configuration.change",
  "group.create",
  "resource.create",
  "folder.synchronise",
  "database.create",
  "replicated-disk.create",
  "replicated-disk.replace",
  "application.add",
  "application.create",
  "farm.create",
  "farm.change",
  "iscsi-target.create",
  "remote-site.link",
  "node.replace-server",
];

/** Loads and asks nothing unless a server has a firewall. */
export function PortsNote(change: PlannedChange) {
  const hasFirewall = useConsole(({ servers }) =>
    Object.values(servers).some(({ report }) => report?.firewall?.kind),
  );
  const mayNeedPorts = !("draft" in change) || NEED_PORTS.includes(change.draft.type);
  return hasFirewall && mayNeedPorts ? <PlannedPorts {...change} /> : null;
}
