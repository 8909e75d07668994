export const watchdog = {
  verbs: {
    "watchdog-on": "Watchdog Fencing…",
    "watchdog-off": "Switch Watchdog Off…",
    "watchdog-test": "Test Watchdog…",
  },
  test: {
    title: "Test the watchdog of {node}",
    action: "Reset the Server",
    does: "This stops the cluster service on {node} and lets its watchdog run out. The server is reset without a shutdown, so stop its other programs first.",
    meanwhile:
      "Nothing can fail over to {node} until it is back. A watchdog that does not reset it is no longer used.",
  },
  line: {
    untested: "Never tested on {nodes}: choose Test Watchdog in the node's menu.",
    name: "Watchdog fencing:",
    up: "Armed on all nodes",
    unreachable: "Not armed on {nodes}",
    unknown: "Unknown on {nodes}",
    wait: "A lost node counts as reset after {seconds} s.",
  },
  on: {
    title: "Watchdog fencing of {cluster}",
    action: "Switch On",
    repair: "Check and Repair",
    how: "A node that loses quorum or hangs resets itself. The others wait for that and then take over. No fence device is needed.",
    lastLevel: "Your fence devices are tried first; the watchdog counts if they fail.",
    twoMachines:
      "Two machines alone cannot fail over data safely: neither can tell a dead partner from a cut cable, so both might write. The smallest addition is a witness: any small third machine, which only votes and holds no data.",
    witness: "Witness",
    witnessHint: "It must not fail together with a node. The nodes connect to its TCP port 5403.",
    consoleMachine: "Use the console's machine as the witness",
    join: "Join the Console's Machine",
    watchdogOf: "Watchdog of {node}",
    unknown: "Unknown",
    noWatchdog: "None yet; the kernel's softdog will be loaded",
    softdog: "softdog, which fails if the whole kernel hangs",
    takeover: "Takeover by watchdog",
    takeoverAfter: "Begins about {seconds} s after a failure",
    limitQuorum:
      "A healthy node also resets if it loses quorum, for example when its partner and the witness both fail. Maintenance does not prevent this.",
    limitPause:
      "Never pause a node's virtual machine. Its watchdog pauses too, so it would briefly run beside the new owner when it resumes.",
    does: "Where needed, this installs sbd and restarts the cluster service on one node after another. Services keep running, but nothing fails over meanwhile.",
  },
  off: {
    title: "Switch off watchdog fencing of {cluster}",
    action: "Switch Off",
    does: "The cluster service restarts on one node after another, without SBD. Services keep running, but nothing fails over meanwhile. A witness stays. A node without quorum then stops its services.",
  },
};

export const phrases = {
  "attention.watchdog-unsafe":
    "Watchdog fencing is not reliable. After a failure, groups may stay down or run on two nodes.",
  "commands.none-watchdog":
    "This configures SBD and restarts one node after another, so there is no single command for it.",
  "revised.watchdog-witness": "added a witness for watchdog fencing",
  "revised.watchdog-on": "switched watchdog fencing on",
  "revised.watchdog-off": "switched watchdog fencing off",
  "safety.watchdog-votes":
    "Watchdog fencing needs three votes: three nodes, or two and a witness. With fewer, no node can tell a dead partner from a cut cable. Keep or add a witness, or use a fence device instead. If a node of a pair is lost, choose Replace Server.",
  "safety.watchdog-quorum":
    "corosync.conf has its own setting for {option}, so the console cannot tell when a lost node would reset. Remove that setting to use watchdog fencing.",
  "safety.watchdog-option":
    "Watchdog fencing needs {option}={needed}, not {option}={value}. Otherwise a takeover could come too early or never. The console sets this option itself.",
  "safety.watchdog-fencing-off":
    "With fencing off, watchdogs still reset nodes, but no takeover waits for them. Use Switch Watchdog Off first.",
  "safety.watchdog-device":
    "The fence device {device} uses SBD or the reserved name watchdog. A cluster can have either this device or watchdog fencing.",
  "safety.watchdog-device-timeout":
    "If the fence device {device} hangs, its {parameter} leaves no time for the watchdog. Remove this parameter, or set it to at least {needed} s.",
  "safety.watchdog-levels":
    "The watchdog cannot become the last fencing level. Give each node at most eight levels, by its name instead of a pattern or attribute.",
  "safety.watchdog-too-slow":
    "Watchdog fencing would take {seconds} s, but a replicated disk holds its writes for only {limit} s. Choose a shorter detection timing.",
  "step.watchdog-prepare": "Find or load a watchdog on {node}",
  "step.watchdog-kind": "Watchdog of {node}",
  "step.watchdog-configure": "Configure watchdog fencing on {node}",
  "step.watchdog-verify": "Check that SBD holds every watchdog with a timeout of {seconds} s",
  "step.watchdog-leave": "Remove watchdog fencing from {node}",
  "step.watchdog-test": "Let the watchdog of {node} run out, and wait for the server",
  "watchdog.awaited":
    "The other nodes are waiting for the watchdog of {node}. Try again when it has been fenced.",
  "watchdog.left-over":
    "Its set-up on the nodes does not match the configuration. Repair it, or switch it off.",
  "watchdog.found": "{identity}",
  "watchdog.not-back":
    "{node} has not returned within {minutes} minutes. Switch it on, then choose Start Cluster Service.",
  "watchdog.not-idle": "The test resets {node}, which runs {groups}. Move them to another node first.",
  "watchdog.not-on": "This cluster has no watchdog fencing. Switch it on first.",
  "watchdog.failed": "{watchdog} did not reset the server in time, and is no longer used",
  "watchdog.passed": "{watchdog} has reset the server",
  "watchdog.softdog.why": "A software watchdog cannot reset a server whose kernel hangs completely.",
  "watchdog.softdog.remedy":
    "If the hardware or hypervisor offers a watchdog, enable it and restart the server. Then choose Check and Repair in Watchdog Fencing.",
  "watchdog.other-sbd":
    "SBD is already set up with a disk or by other tools, and stays as it is. Remove that set-up first.",
  "watchdog.loopback-blocked":
    "This server blocks UDP on its loopback interface, so Corosync might never notice that it is alone. Allow loopback traffic in its firewall.",
  "watchdog.none":
    "This server has no watchdog that resets it, not even softdog. Enable the watchdog of the hardware or hypervisor. A container needs a fence device.",
  "watchdog.unstoppable":
    "The watchdog {device} cannot be stopped (nowayout), so every stop of the cluster service would reset this server. Load its driver with nowayout=0.",
  "watchdog.in-use":
    "Another program uses the watchdog {device}, so SBD could not start. Stop that program, or unset systemd's RuntimeWatchdogSec.",
  "watchdog.not-armed":
    "SBD holds no watchdog that would reset {nodes} in time. Choose Check and Repair in Watchdog Fencing, or see `journalctl -u sbd` there.",
  "watchdog.still-armed":
    "SBD still runs on {nodes}, and resets a node that loses quorum. Choose Switch Watchdog Off again.",
  "watchdog.console-is-node":
    "The console runs on the node {node}, so a witness there would fail together with it. Two machines alone cannot fail over data safely. Join any small third machine as the witness, or add a fence device.",
  "watchdog.console-not-joined":
    "The console's machine has no connected agent, and the console itself has no right to install a witness. Join that machine like any other server, or choose another witness.",
  "watchdog.witness-unfit":
    "This server cannot be the witness: it is a node, has reported no address, is reserved for another cluster, or serves a cluster of the same name. Choose another server.",
  "watchdog.witness-silent":
    "Not every node has a witness's vote, so a restart of one node could reset the others. Bring the witness back, or choose another in Configure Quorum.",
  "watchdog.nodes-missing":
    "With watchdog fencing, this change needs every node up and its agent connected. Bring back {nodes} first.",
  "watchdog.needs-vote":
    "Without {node}, the other nodes could lose quorum, and their watchdogs would reset them. Bring back the witness or the missing nodes first, or stop the whole cluster.",
  "watchdog.in-maintenance":
    "Services in maintenance would keep running on {node} without a watchdog, and could later start on a second node. End the maintenance first.",
  "watchdog.node-astray":
    "{node} is missing and may still run services, which would start twice when maintenance ends. Start its cluster service first. If it is lost, switch its power off, then use Confirm Node Is Off or Replace Server.",
  "watchdog.only-resets":
    "A watchdog can only restart a node, and only while SBD and the cluster service run there. For anything else, add a fence device.",
  "watchdog.typed-timeout":
    "A watchdog timeout of {value} is not safe on {node}: Pacemaker would exit, or count the node as reset while it runs. Use Watchdog Fencing, which sets up SBD and derives the timeout.",
} as const;

export const operations = {
  "watchdog-fencing/enable": "Switch watchdog fencing on",
  "watchdog-fencing/disable": "Switch watchdog fencing off",
  "watchdog-fencing/test": "Test a watchdog",
};

export const settings = {
  watchdog: "Watchdog Fencing…",
};

export const watchdogWords = { screens: { watchdog }, phrases, operations, settings } as const;
