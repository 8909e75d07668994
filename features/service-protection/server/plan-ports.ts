import { isManaged } from "@/features/firewalls/protocol";
import type { Plan } from "@/features/service-protection/protocol";
import type { Openings } from "@/features/service-protection/server/planning";
import type { ConsoleState } from "@/protocol/console-state";
import { groupBy } from "@/protocol/group-by";
import { phrase } from "@/protocol/phrase";

/** What the plan says of ports that are closed between the servers. */
export function planPorts(
  { servers }: Pick<ConsoleState, "servers">,
  openings: Openings,
): Pick<Plan, "refusals" | "steps"> {
  const plan: Pick<Plan, "refusals" | "steps"> = { refusals: [], steps: [] };
  for (const [serverId, own] of groupBy(openings, (each) => each.serverId)) {
    const server = servers[serverId];
    const ports = [...new Set(own.map(({ port, protocol }) => `${port}/${protocol}`))].join(", ");
    const params = { node: server?.hostname ?? serverId, ports };
    if (isManaged(server?.report?.firewall?.kind)) plan.steps.push(phrase("protection.will-open", params));
    else plan.refusals.push(phrase("protection.ports-closed", params));
  }
  return plan;
}
