import type { ServiceCheck } from "@/features/availability/protocol";
import type { ClusterState } from "@/protocol/console-state";
import { portOfGroup } from "@/protocol/service-port";

const httpPorts = [80, 8080];

/** MySQL (max_connect_errors) and SSH (PerSourcePenalties, fail2ban) block a machine that connects without signing in. */
export const blocksIdleClients = (port: number): boolean => port === 3306 || port === 22;

/** The check of a group for which nobody has set one; null: it has no address, or its port is unknown. */
export function defaultCheck(
  group: ClusterState["groups"][string],
  cluster: Pick<ClusterState, "applications" | "resources">,
): ServiceCheck | null {
  const [address] = group.addresses;
  const port = portOfGroup(cluster, group);
  if (address === undefined || !(port >= 1 && port <= 65_535)) return null;
  const path = httpPorts.includes(port) ? "/" : null;
  return { enabled: !blocksIdleClients(port), address, port, path, everySeconds: 1 };
}
