import type { Wanted } from "@/bench/screen/seen-in-row";
import type { LabHost } from "@/lab/lab";
import { killNginxAt } from "@/lab/stand/nginx";

/** Something that happens on a node at a known instant, and what a list of the console says of it. */
export interface Happening {
  name: string;
  /** The list, as its address within the cluster has it. */
  list: string;
  wanted(on: Hosts): Wanted;
  /** Answers the instant at which it happened. */
  act(on: Hosts): Promise<number>;
  /** Brings back what was before; what the list says then. */
  undo(on: Hosts): Promise<unknown>;
  after(on: Hosts): Wanted;
}
export interface Hosts {
  owner: LabHost;
  standby: LabHost;
}

/** A tool of the cluster has made its change when it returns. */
const onReturn = (done: Promise<unknown>) => done.then(() => Date.now());

const standby = ({ owner, standby }: Hosts, value: "on" | "off") =>
  owner.run(["crm_standby", "--node", standby.name, "--update", value]);

const targetRole = ({ owner }: Hosts, role: "Started" | "Stopped") =>
  owner.run([
    "crm_resource",
    "--resource=Web",
    "--meta",
    "--set-parameter=target-role",
    `--parameter-value=${role}`,
  ]);

export const happenings: Happening[] = [
  {
    name: "the standby node is paused with Pacemaker's tool",
    list: "nodes",
    wanted: (on) => ({ row: on.standby.name, is: ["paused", "draining"] }),
    act: (on) => onReturn(standby(on, "on")),
    undo: (on) => standby(on, "off"),
    after: (on) => ({ row: on.standby.name, is: ["up"] }),
  },
  {
    name: "the service's processes are killed, fast detection",
    list: "resources",
    wanted: () => ({ row: "Web-Server", isNot: "online" }),
    act: ({ owner }) => killNginxAt(owner),
    // So many failures as here would be one too many for both nodes; in the midst of the recovery it would be upset.
    async undo({ owner }) {
      await owner.run(["crm_resource", "--wait", "--timeout", "30"], { timeoutMs: 40_000 });
      await owner.run(["crm_resource", "--cleanup", "--resource", "Web-Server"]);
    },
    after: () => ({ row: "Web-Server", is: ["online"] }),
  },
  {
    name: "the group is stopped with Pacemaker's tool",
    list: "groups",
    wanted: () => ({ row: "Web", isNot: "online" }),
    act: (on) => onReturn(targetRole(on, "Stopped")),
    undo: (on) => targetRole(on, "Started"),
    after: () => ({ row: "Web", is: ["online"] }),
  },
  {
    name: "the standby's heartbeat cable is pulled",
    list: "networks",
    wanted: () => ({ row: "private", isNot: "up" }),
    act: (on) => onReturn(on.standby.unplug("private")),
    undo: (on) => on.standby.plug("private"),
    after: () => ({ row: "private", is: ["up"] }),
  },
  {
    name: "the standby's client cable is pulled",
    list: "networks",
    wanted: () => ({ row: "public", isNot: "up" }),
    async act(on) {
      const begun = Date.now();
      await on.standby.unplug("public");
      return begun;
    },
    undo: (on) => on.standby.plug("public"),
    after: () => ({ row: "public", is: ["up"] }),
  },
];
