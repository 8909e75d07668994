import { type Command, command, joined } from "@/features/equivalent-commands/compiler/command";
import type { OperationType, RequestOf } from "@/protocol/operation";
import { sh } from "@/protocol/shell-line";

export type Actions = { [Type in OperationType]?: (request: RequestOf<Type>) => Command };

const online = (id: string): Command =>
  joined([cleanUp([id]), command(sh`pcs resource enable ${id}`, sh`crm resource start ${id}`)]);
const offline = (id: string): Command => command(sh`pcs resource disable ${id}`, sh`crm resource stop ${id}`);

const cleanUp = (ids: string[], node: string | null = null): Command =>
  command(
    sh`pcs resource cleanup ${ids} ${node ? `node=${node}` : []}`,
    sh`crm resource cleanup ${ids} ${node ?? []}`,
  );

/** As in the console, no constraint stays behind. */
const move = ({ group, node }: { group: string; node: string }): Command =>
  command(
    [sh`pcs resource move-with-constraint ${group} ${node} --wait`, sh`pcs resource clear ${group}`],
    [sh`crm --wait resource move ${group} ${node}`, sh`crm resource clear ${group}`],
  );

const destroy = (): Command => command("pcs cluster destroy --all", []);

/** Operations that are not, or not only, a change of the definition. */
export const actionCommands = {
  "group.move": move,
  "group.move-promoted": ({ group, node }) =>
    command(
      [
        sh`pcs resource move-with-constraint ${group} ${node} --promoted --wait`,
        sh`pcs resource clear ${group}`,
      ],
      [
        sh`crm_resource --move --promoted --resource ${group} --node ${node}`,
        "crm_resource --wait",
        sh`crm resource clear ${group}`,
      ],
    ),
  "group.bring-online": ({ group }) => online(group),
  "resource.bring-online": ({ resource }) => online(resource),
  "group.take-offline": ({ group }) => offline(group),
  "resource.take-offline": ({ resource }) => offline(resource),
  "cluster.clean": () => cleanUp([]),
  "group.clean": ({ group }) => cleanUp([group]),
  "resource.clean": ({ resource, node }) => cleanUp([resource], node),
  "resource.fail": ({ resource, node }) =>
    command(sh`crm_resource --fail --resource ${resource} --node ${node}`),
  "node.drain": ({ node }) => command(sh`pcs node standby ${node}`, sh`crm node standby ${node}`),
  "node.resume": ({ node }) => command(sh`pcs node unstandby ${node}`, sh`crm node online ${node}`),
  "node.maintenance": ({ node, on }) =>
    command(
      sh`pcs node ${on ? "maintenance" : "unmaintenance"} ${node}`,
      sh`crm node ${on ? "maintenance" : "ready"} ${node}`,
    ),
  // `crm cluster stop` needs SSH for root, even on the node itself.
  "node.start-service": ({ node }) =>
    command(sh`pcs cluster start ${node}`, sh`systemctl start corosync pacemaker # on ${node}`),
  "node.stop-service": ({ node }) =>
    command(sh`pcs cluster stop ${node}`, sh`systemctl stop corosync pacemaker # on ${node}`),
  "cluster.start-service": () =>
    command("pcs cluster start --all", "systemctl start corosync pacemaker # on each node"),
  "cluster.stop-service": () =>
    command("pcs cluster stop --all", "systemctl stop corosync pacemaker # on each node"),
  "node.fence": ({ node, action }) => {
    if (action === "on") return command(sh`stonith_admin --unfence ${node}`);
    return action === "off"
      ? command(sh`pcs stonith fence ${node} --off`, sh`stonith_admin --fence ${node}`)
      : command(sh`pcs stonith fence ${node}`, sh`crm --force node fence ${node}`);
  },
  "node.confirm-off": ({ node }) =>
    command(sh`pcs stonith confirm ${node} --force`, sh`stonith_admin --confirm ${node}`),
  "fencing.test": ({ device }) => command(sh`stonith_admin --query ${device}`),
  "cluster.validate": () => command("pcs cluster verify --full", "crm_verify --live-check --verbose"),
  "cluster.replace-key": () => command("pcs cluster authkey corosync", []),
  "node.evict": ({ node }) => command(sh`pcs cluster node remove ${node}`, []),
  "cluster.destroy": destroy,
  "cluster.undo-create": destroy,
} satisfies Actions;
